package io.sluice.datanode.statement.pipe;

import io.sluice.common.path.PathPattern;
import io.sluice.common.path.PatternList;
import io.sluice.common.pipe.PipeScopeConverter;
import io.sluice.common.rpc.PipeInfo;
import io.sluice.common.rpc.PipeSinkInfo;
import io.sluice.common.status.StatusException;
import io.sluice.common.sync.LinkAttributes;
import io.sluice.common.sync.ManagedKind;
import io.sluice.common.sync.ManagedSelection;
import io.sluice.common.sync.PipeSelection;
import io.sluice.common.sync.SinkAttribute;
import io.sluice.common.sync.manage.Directive;
import io.sluice.common.sync.manage.OptIn;
import io.sluice.sql.expression.Attribute;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The settings of a pipe that its receiver may change (ADR 80). */
public final class ManagedSettings {
  private static final List<String> NAMES =
      Stream.of(
              Stream.of(Directive.Setting.SELECTION),
              Stream.of(SinkAttribute.values())
                  .filter(each -> each.is(SinkAttribute.Trait.REMOTE))
                  .map(SinkAttribute::key),
              ManagedKind.SETTINGS.stream().map(ManagedKind::key))
          .flatMap(names -> names)
          .toList();

  private ManagedSettings() {}

  /** Returns the name of a setting in lower case, or throws if no setting has that name. */
  public static String name(String given) throws StatusException {
    String name = given.toLowerCase(Locale.ROOT);
    if (name.equals(SinkAttribute.IP)) {
      return Directive.Setting.HOST;
    }
    if (!NAMES.contains(name)) {
      throw SinkAttributes.refused(
          "A receiver cannot change the attribute %s of a sender. Valid attributes: %s."
              .formatted(given, String.join(", ", NAMES)));
    }
    return name;
  }

  /**
   * Checks the names and lengths in ALTER SENDERS, and the values for the pipe and its sink.
   *
   * @return the values by their settings' names
   * @throws StatusException naming an attribute that is unknown, repeated or invalid
   */
  public static Map<String, String> validate(List<Attribute> attributes) throws StatusException {
    Map<String, String> values = new LinkedHashMap<>();
    List<Attribute> ofSink = new ArrayList<>();
    for (Attribute attribute : attributes) {
      String name = name(attribute.name());
      boolean document = ManagedKind.ofSetting(name).isPresent();
      int charsMax = document ? Directive.DOCUMENT_CHARS_MAX : Directive.VALUE_CHARS_MAX;
      if (attribute.value().length() > charsMax) {
        throw SinkAttributes.refused(
            "Attribute %s is longer than %d characters.".formatted(name, charsMax));
      }
      if (values.put(name, document ? attribute.value().stripTrailing() : attribute.value())
          != null) {
        throw SinkAttributes.refused("Attribute " + name + " is given more than once.");
      }
      if (name.equals(Directive.Setting.SELECTION)) {
        patterns(attribute.value());
      } else if (!document) {
        ofSink.add(attribute);
      }
    }

    SinkTargets.after(SinkAttributes.of(ofSink, Optional.empty()), SinkFields.blank(""));
    return values;
  }

  /**
   * Returns whether a receiver may change this attribute, and it is neither the selection nor a
   * part of the address.
   */
  public static boolean isOfLink(String name) {
    return SinkAttribute.ofKey(name)
        .filter(
            each ->
                each.is(SinkAttribute.Trait.REMOTE)
                    && each != SinkAttribute.HOST
                    && each != SinkAttribute.PORT)
        .isPresent();
  }

  /** Parses a list of patterns. */
  public static List<PathPattern> patterns(String selection) throws StatusException {
    try {
      return ManagedSelection.parsePatterns(selection);
    } catch (IllegalArgumentException e) {
      throw SinkAttributes.refused("Attribute selection is invalid: " + e.getMessage() + ".");
    }
  }

  /** Returns the settings that a pipe has, without those that have their default. */
  public static Map<String, String> of(PipeInfo pipe) {

    Map<String, String> values = new LinkedHashMap<>();
    values.put(
        Directive.Setting.SELECTION,
        PatternList.join(PipeScopeConverter.of(pipe).selection().patterns()));
    values.putAll(of(pipe.getSink()));
    return values;
  }

  /** Returns the settings that a sink has, without those that have their default. */
  public static Map<String, String> of(PipeSinkInfo sink) {
    Map<String, String> values = new LinkedHashMap<>();
    SinkFields.read(sink)
        .forEach(
            (attribute, text) -> {
              if (attribute.is(SinkAttribute.Trait.REMOTE)
                  || attribute == SinkAttribute.MANAGED_KINDS) {
                values.put(attribute.key(), text);
              }
            });
    return values;
  }

  /** Returns the series that a pipe's receiver may ask for, if it may manage the pipe. */
  public static Optional<ManagedSelection> allowed(PipeInfo pipe) {
    return ManagedSelection.of(new LinkAttributes(pipe.getSink().getLinkAttributes()));
  }

  /** Returns what the receiver of a sink may do, if one of the pipes uses that sink. */
  public static Optional<OptIn> optIn(String sink, List<PipeInfo> pipes) {
    List<PipeInfo> using =
        pipes.stream().filter(pipe -> pipe.getSink().getName().equals(sink)).toList();
    List<PipeSelection> sent =
        using.stream().map(pipe -> PipeScopeConverter.of(pipe).selection()).toList();
    return using.stream()
        .findFirst()
        .flatMap(pipe -> OptIn.of(new LinkAttributes(pipe.getSink().getLinkAttributes()), sent));
  }
}
