package io.akkord.storage;

import io.akkord.storage.testkit.S3Server;
import java.io.IOException;

class S3StoreTest extends StoreContract {
    @Override
    String newFolder() throws IOException {
        return S3Server.shared().newFolder();
    }
}
