package dev.highwater.boot;

import dev.highwater.cli.NodeLocator;
import dev.highwater.config.SettingsFileLocation;
import dev.highwater.operator.security.AdminToken;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/** Reads a node's settings for a command, without starting any part of the node. */
public final class SettingsNodeLocator implements NodeLocator {
  @Override
  public Node locate(@Nullable Path config, @Nullable String url) {
    var settings = new StandardEnvironment();
    if (config != null) {
      String location = SettingsFileLocation.of(config.toString());
      settings
          .getPropertySources()
          .addFirst(
              new MapPropertySource(
                  "config", Map.of("spring.config.additional-location", location)));
    }
    ConfigurationPropertySources.attach(settings);
    ConfigDataEnvironmentPostProcessor.applyTo(settings);
    String own = StartupReport.operatorUrl(settings);
    String target = url == null ? own : url;
    String address = settings.getProperty("management.server.address", "");
    boolean maySend =
        isOnLoopback(URI.create(target), URI.create(own), address)
            && AdminToken.isUsed(Binder.get(settings));
    Path directory = Path.of(settings.getRequiredProperty("highwater.data-dir"));
    return new Node(target, maySend ? directory.resolve(AdminToken.NAME) : null);
  }

  /** Another user may listen on the same port of another loopback address. */
  private static boolean isOnLoopback(URI target, URI own, String listening) {
    String host = String.valueOf(target.getHost());
    if (target.getPort() != own.getPort() || !host.matches("localhost|[\\d.]+|\\[.*]")) {
      return false;
    }
    try {
      InetAddress called = InetAddress.getByName(host);
      InetAddress bound = InetAddress.getByName(listening);
      return called.isLoopbackAddress() && (bound.isAnyLocalAddress() || bound.equals(called));
    } catch (UnknownHostException e) {
      return false;
    }
  }
}
