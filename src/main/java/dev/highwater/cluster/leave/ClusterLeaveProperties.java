package dev.highwater.cluster.leave;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings for a return to {@code wal: local}.
 *
 * @param forceLeave start a member's store with wal: local and only what it holds, without the
 *     database
 */
@ConfigurationProperties("highwater.cluster")
public record ClusterLeaveProperties(@DefaultValue("false") boolean forceLeave) {}
