package dev.highwater.operator.hook;

import dev.highwater.hook.Hook;
import dev.highwater.operator.http.ReadBudgetFilter;
import dev.highwater.operator.security.AuditedDownload;
import dev.highwater.store.ReadBudget;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.ContentDisposition;
import org.springframework.http.HttpHeaders;
import org.springframework.http.InvalidMediaTypeException;
import org.springframework.http.MediaType;

/**
 * Serves a raw body as an attachment. The sender chose its content and type, so a browser must
 * never render it.
 */
public final class BodyDownload {

  private BodyDownload() {}

  /**
   * Streams the body, because the audit's buffer would be a second copy of it.
   *
   * @param opaque whether to omit its type and encoding, so that no client decompresses it
   */
  public static void send(
      ShownBody body, boolean opaque, HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    Hook.Content content = body.hook();
    if (body.masked() != null) {
      response.setHeader("Highwater-Body-Masked", body.masked());
    }
    ReadBudget.keepOnly(content.body().length);
    response.setContentType(
        typeOf(opaque ? null : content.headers().first("content-type")).toString());
    String encoding = content.headers().first("content-encoding");
    if (encoding != null && !opaque) {
      response.setHeader(HttpHeaders.CONTENT_ENCODING, encoding);
    }
    response.setHeader(
        HttpHeaders.CONTENT_DISPOSITION,
        ContentDisposition.attachment().filename(content.id().toString()).build().toString());
    response.setHeader("Content-Security-Policy", "default-src 'none'; sandbox");
    OutputStream out = AuditedDownload.of(request).start(content.body().length);
    if (out == null) {
      return;
    }
    try {
      out.write(content.body());
      out.flush();
    } catch (IOException e) {
      if (ReadBudgetFilter.isCutOff(e)) {
        throw e;
      }
      // The client has disconnected.
    }
  }

  private static MediaType typeOf(@Nullable String named) {
    try {
      MediaType type = named == null ? MediaType.ALL : MediaType.parseMediaType(named);
      // Spring refuses a wildcard as the type of a response.
      return type.isConcrete() ? type : MediaType.APPLICATION_OCTET_STREAM;
    } catch (InvalidMediaTypeException e) {
      return MediaType.APPLICATION_OCTET_STREAM;
    }
  }
}
