package io.akkord.cluster.tls;

import io.akkord.api.SettingsException;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.EdECKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** Creates keys and signs certificates. Only this class needs Bouncy Castle; the cryptography is the JDK's. */
final class Issuing {

    private static final X500Principal AUTHORITY = new X500Principal("CN=Akkord private authority");
    private static final Duration AUTHORITY_LASTS = Duration.ofDays(3650);

    record Certified(X509Certificate certificate, PrivateKey key) {}

    private Issuing() {}

    static Certified authority() throws GeneralSecurityException, IOException {
        KeyPair keys = newKeys();
        Instant now = Instant.now();
        X509v3CertificateBuilder draft = draft(AUTHORITY, AUTHORITY, keys, now, now.plus(AUTHORITY_LASTS))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        return new Certified(sign(draft, keys.getPrivate()), keys.getPrivate());
    }

    /** @param hosts names and addresses */
    static Certified node(Certified signer, String subject, Set<String> hosts, Instant end, Duration validity)
            throws GeneralSecurityException, IOException {
        KeyPair keys = newKeys();
        GeneralName[] names = hosts.stream().map(Issuing::name).toArray(GeneralName[]::new);
        X509v3CertificateBuilder draft = draft(
                        signer.certificate.getSubjectX500Principal(),
                        new X500Principal(subject),
                        keys,
                        end.minus(validity),
                        end)
                .addExtension(
                        Extension.authorityKeyIdentifier,
                        false,
                        new AuthorityKeyIdentifier(new JcaX509ExtensionUtils()
                                .createAuthorityKeyIdentifier(signer.certificate)
                                .getKeyIdentifierOctets()))
                .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                    KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                }));
        return new Certified(sign(draft, signer.key), keys.getPrivate());
    }

    private static GeneralName name(String host) {
        boolean isAddress = CertificateNames.isAddress(host);
        if (isAddress && !IPAddress.isValid(host)) {
            throw new SettingsException("\"" + host + "\" is not a valid IP address");
        }
        return new GeneralName(isAddress ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static X509v3CertificateBuilder draft(
            X500Principal issuer, X500Principal subject, KeyPair keys, Instant start, Instant end)
            throws GeneralSecurityException, IOException {
        BigInteger serial = new BigInteger(127, new SecureRandom()).add(BigInteger.ONE);
        return new JcaX509v3CertificateBuilder(
                        issuer, serial, Date.from(start), Date.from(end), subject, keys.getPublic())
                .addExtension(
                        Extension.subjectKeyIdentifier,
                        false,
                        new JcaX509ExtensionUtils().createSubjectKeyIdentifier(keys.getPublic()));
    }

    private static X509Certificate sign(X509v3CertificateBuilder draft, PrivateKey key)
            throws GeneralSecurityException {
        String algorithm = switch (key) {
            case EdECKey edwards -> edwards.getParams().getName();
            case ECKey _ -> "SHA384withECDSA";
            default -> "SHA384with" + key.getAlgorithm();
        };
        try {
            return new JcaX509CertificateConverter()
                    .getCertificate(draft.build(new JcaContentSignerBuilder(algorithm).build(key)));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e.getMessage(), e);
        }
    }
}
