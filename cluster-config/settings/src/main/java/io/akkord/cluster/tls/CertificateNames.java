package io.akkord.cluster.tls;

import io.akkord.api.SettingsException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The hosts that a certificate is for. In doubt it is for a host: the other end of a connection has the last word. */
record CertificateNames(List<String> all) {

    private static final List<Integer> DNS_AND_IP = List.of(2, 7);

    /** Its alternative names, as they are written there. */
    static CertificateNames of(X509Certificate certificate) {
        try {
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return new CertificateNames(Stream.ofNullable(names)
                    .flatMap(Collection::stream)
                    .filter(name -> DNS_AND_IP.contains(name.get(0)))
                    .map(name -> String.valueOf(name.get(1)))
                    .toList());
        } catch (CertificateParsingException e) {
            throw new SettingsException("the names in a certificate cannot be read: " + e.getMessage());
        }
    }

    static boolean isAddress(String host) {
        return host.contains(":") || host.matches("[0-9.]+");
    }

    /** Without alternative names of its kind a host's name is compared with the subject, which is not looked at here. */
    boolean mayCover(String host) {
        if (isAddress(host)) {
            return all.stream().anyMatch(name -> isAddress(name) && isSameAddress(name, host));
        }
        return all.stream().allMatch(CertificateNames::isAddress)
                || all.stream().anyMatch(name -> matches(name, host.replaceFirst("\\.$", "")));
    }

    private static boolean matches(String name, String host) {
        int star = name.lastIndexOf('*');
        String tail = name.substring(star + 1);
        return star < 0
                ? name.equalsIgnoreCase(host)
                : host.regionMatches(true, host.length() - tail.length(), tail, 0, tail.length());
    }

    private static boolean isSameAddress(String one, String other) {
        try {
            return InetAddress.getByName(one).equals(InetAddress.getByName(other));
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
