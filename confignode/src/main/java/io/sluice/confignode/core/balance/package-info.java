/** Plans where logs and their leaders should be. */
package io.sluice.confignode.core.balance;
