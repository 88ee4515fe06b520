/** Finds the directories, the identity and the process of the node in a home directory. */
package io.sluice.maintenance.home;
