package dev.highwater.config;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a record component as a setting of a source or sink. Defaults, range checks, {@code
 * file:} references, masking, the console's form and the schemas all follow from it.
 *
 * <p>The component gives the name and the type: text, a number, a boolean, a duration, a size, an
 * enum, a record of further settings, or a list, set or map of one of these. If it is {@code
 * Nullable}, it stays null unless set. Otherwise it gets its default, or else is empty.
 *
 * <p>To share a declaration, put it on an annotation of your own. On a record, it gives the title
 * and help of the whole.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.RECORD_COMPONENT, ElementType.TYPE})
public @interface Setting {

  /** Only for a name that Java forbids a component, such as wait. */
  String name() default "";

  /** The label in the form. */
  String title();

  /** A short explanation, with code in backticks. */
  String help();

  /** What a {@code String} holds. Other types imply their kind. */
  Kind kind() default Kind.TEXT;

  /**
   * As an operator would write it. For a {@code Nullable} component it is only shown, because the
   * code that uses the setting decides.
   */
  String defaultValue() default "";

  String example() default "";

  /** The least number, duration or size; in a list, of each entry. */
  String min() default "";

  /** The greatest number, duration or size; it needs a {@link #min}. */
  String max() default "";

  /** The most entries of a list or map. */
  int maxEntries() default Integer.MAX_VALUE;

  /** The choices for a {@code String}, which its user checks. An enum needs neither. */
  String[] values() default {};

  /** Words that are accepted instead of a value of the kind, or instead of the nested settings. */
  String[] keywords() default {};

  /**
   * Whether it must be set. With {@link #sourceTypes} or {@code Nullable}, its user checks that.
   */
  boolean required() default false;

  /** The source types to which it applies; all by default. */
  String[] sourceTypes() default {};

  /** Whether the form shows it unfolded, as it does required settings. */
  boolean main() default false;

  /** The title of its folded section in the form. A record without one gets its own. */
  String group() default "";

  /** Whether the text may have line breaks. */
  boolean multiline() default false;

  /**
   * For a secret that may be empty. In a map, only an entry whose name ends in secret, password or
   * token may name a file. Any other {@code file:} is a {@linkplain SettingFlaws flaw}.
   */
  boolean lenient() default false;

  /** The level that all members of a cluster need before a stored source may have the setting. */
  FeatureLevel since() default FeatureLevel.INITIAL;

  /** The kind of a value, or of each entry of a list or map. */
  enum Kind {
    TEXT,
    /** Is masked, and in the configuration may be a {@code file:} reference. */
    SECRET,
    URL,
    DURATION,
    SIZE,
    INTEGER,
    NUMBER,
    BOOLEAN,
    EXPRESSION,
    OBJECT
  }
}
