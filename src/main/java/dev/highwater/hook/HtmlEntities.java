package dev.highwater.hook;

import java.util.List;

/** The named HTML escapes of ASCII punctuation, which some encoders use for all of it. */
public final class HtmlEntities {
  private static final String CHARACTERS = "!\"#$%&'()*+,./:;<=>?@[\\]^_`{|}";

  /** A regular expression for the names, which are in the order of {@link #CHARACTERS}. */
  public static final String NAME =
      "excl|quot|num|dollar|percnt|amp|apos|lpar|rpar|ast|plus|comma|period|sol|colon|semi|lt"
          + "|equals|gt|quest|commat|lbrack|bsol|rsqb|Hat|lowbar|grave|lbrace|vert|rcub";

  private static final List<String> NAMES = List.of(NAME.split("\\|"));

  private HtmlEntities() {}

  /** Takes a match of {@link #NAME}. */
  public static char meaningOf(String name) {
    return CHARACTERS.charAt(NAMES.indexOf(name));
  }
}
