package io.akkord.cluster.tls;

import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;

/** By keys of RSA or of an elliptic curve. */
final class Signatures {

    private Signatures() {}

    static byte[] sign(PrivateKey key, byte[] text) throws GeneralSecurityException {
        Signature signer = algorithm(key);
        signer.initSign(key);
        signer.update(text);
        return signer.sign();
    }

    static boolean verify(X509Certificate certificate, byte[] text, byte[] signature) throws GeneralSecurityException {
        Signature verifier = algorithm(certificate.getPublicKey());
        verifier.initVerify(certificate);
        verifier.update(text);
        return verifier.verify(signature);
    }

    private static Signature algorithm(Key key) throws GeneralSecurityException {
        return Signature.getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "SHA256withRSA");
    }
}
