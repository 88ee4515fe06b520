/** Stores of named objects: a directory, or a bucket through an optional module. */
package io.sluice.maintenance.objects;
