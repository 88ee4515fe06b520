/** Backups in S3 buckets. Only the maintenance commands load this package and the AWS SDK. */
package io.sluice.s3;
