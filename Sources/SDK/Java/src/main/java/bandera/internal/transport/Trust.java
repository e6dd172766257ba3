package bandera.internal.transport;

import static java.nio.charset.StandardCharsets.UTF_8;

import bandera.internal.base.Text;
import bandera.internal.base.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Loads certificate authorities. */
public final class Trust {
    private static final int BYTES_MAX = 4 << 20;

    private Trust() {}

    /** Returns a context that trusts the authorities in a PEM file, and optionally the JVM's. */
    public static SSLContext load(Path file, boolean keepsDefaults) {
        try {
            InputStream pem = new ByteArrayInputStream(TextFiles.read(file, BYTES_MAX).getBytes(UTF_8));
            List<Certificate> all = new ArrayList<>(CertificateFactory.getInstance("X.509").generateCertificates(pem));
            Text.require(!all.isEmpty(), "it has no certificate in the PEM format");
            if (keepsDefaults && managers(null)[0] instanceof X509TrustManager defaults) {
                Collections.addAll(all, defaults.getAcceptedIssuers());
            }
            KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
            authorities.load(null, null);
            for (Certificate certificate : all) {
                authorities.setCertificateEntry("authority-" + authorities.size(), certificate);
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, managers(authorities), null);
            return context;
        } catch (GeneralSecurityException | IOException | IllegalArgumentException e) {
            throw new IllegalArgumentException("caFile (BANDERA_CA) " + file + ": " + e.getMessage(), e);
        }
    }

    private static TrustManager[] managers(KeyStore authorities) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(authorities);
        return factory.getTrustManagers();
    }
}
