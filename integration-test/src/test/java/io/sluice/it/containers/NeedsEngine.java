package io.sluice.it.containers;

import io.sluice.it.HostInterfaces;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Marks tests that need a container engine. Without one, the class is skipped with the reason;
 * under {@code CI=true} it fails instead, since a skipped test would go unnoticed there.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("containers")
@ExtendWith({EngineAnswers.class, HostInterfaces.Changing.class})
@interface NeedsEngine {}
