package io.akkord.stream.internal.registry;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the names and the nesting of the messages in a Protobuf schema, which is all that the wire format needs. */
final class ProtobufOutline {

    /** Matches comments, strings, words and braces. */
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)//[^\\n]*|/\\*.*?\\*/|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|\\w+|[{};]");

    private ProtobufOutline() {}

    /** The indexes do not count the types that the compiler adds for maps. */
    static List<DescriptorProto> nested(DescriptorProto outer) {
        return outer.getNestedTypeList().stream()
                .filter(each -> !each.getOptions().getMapEntry())
                .toList();
    }

    /** Returns a type in which the file's messages are nested. Registries give the source text or a descriptor in Base64. */
    static DescriptorProto of(String schema) {
        if (schema.contains("{")) {
            return block("", TOKEN.matcher(schema));
        }
        try {
            return DescriptorProto.newBuilder()
                    .addAllNestedType(
                            FileDescriptorProto.parseFrom(Base64.getDecoder().decode(schema))
                                    .getMessageTypeList())
                    .build();
        } catch (IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("its Protobuf schema declares no message");
        }
    }

    private static DescriptorProto block(String name, Matcher tokens) {
        DescriptorProto.Builder block = DescriptorProto.newBuilder().setName(name);
        String keyword = "";
        String previous = "";
        while (tokens.find() && !tokens.group().equals("}")) {
            String token = tokens.group();
            if (token.equals("{")) {
                DescriptorProto inner = block(previous, tokens);
                if (keyword.equals("message")) {
                    block.addNestedType(inner);
                }
            }
            if (!token.startsWith("/")) {
                keyword = previous;
                previous = token;
            }
        }
        return block.build();
    }

    /** Returns the indexes that lead to a type in an outline, or nothing if the outline lacks the type. */
    static Optional<List<Integer>> indexes(DescriptorProto outline, Descriptor type) {
        List<String> names = new ArrayList<>();
        for (Descriptor each = type; each != null; each = each.getContainingType()) {
            names.add(0, each.getName());
        }
        List<Integer> indexes = new ArrayList<>();
        DescriptorProto outer = outline;
        for (String name : names) {
            int index = nested(outer).stream()
                    .map(DescriptorProto::getName)
                    .toList()
                    .indexOf(name);
            if (index < 0) {
                return Optional.empty();
            }
            indexes.add(index);
            outer = nested(outer).get(index);
        }
        return Optional.of(indexes);
    }
}
