/*
 * Node to node: what the processes of one Sluice cluster say to each other.
 * ConfigNodeService listens on cn_internal_port (10710), DataNodeService on dn_internal_port (10730).
 * Strict TBinaryProtocol in TFramedTransport. Times are epoch milliseconds unless a name says otherwise.
 * The timestamps of points are in the cluster's precision, also in fields whose names end in Ms.
 * New fields are optional and get new ids; an id is never reused.
 */
namespace java io.sluice.common.rpc

struct Endpoint {
  1: required string host
  2: required i32 port
}

/** code 200 is success; others are the client protocol's codes, so that a text reaches the client as it was made. */
struct Status {
  1: required i32 code
  2: required string message
  /** Set with code 1190 (NOT_LEADER): where the leader was last seen, absent when there is none. */
  3: optional Endpoint leader
  /** Set with code 1192 (REGION_NOT_HERE): the DataNode that leads the region, as far as this one has heard. */
  4: optional i32 regionLeader
  /** Of a LOAD CONFIGURATION that succeeded: what takes a restart all the same, one line each. */
  5: optional list<string> takeRestart
  /** With code 1192: why the replica on this DataNode cannot be opened. */
  6: optional string regionFailure
  /** Of a LOAD CONFIGURATION that succeeded: unknown, duplicate and overridden keys, one line each. */
  7: optional list<string> ignoredSettings
}

// ---------------------------------------------------------------- the cluster's shape

enum NodeStatus { RUNNING = 1, UNKNOWN = 2, REMOVING = 3, READ_ONLY = 4 }

struct DataNodeLocation {
  1: required i32 id
  2: required Endpoint client
  3: required Endpoint internal
  4: required Endpoint regionRaft
}

struct ConfigNodeLocation {
  1: required i32 id
  2: required Endpoint internal
  3: required Endpoint raft
}

struct DatabaseInfo {
  1: required string name
  2: required i64 generation
  3: required i32 dataReplicationFactor
  /** Region ids in dealing order: slot s of the database belongs to regionIds[s % size]. */
  4: required list<i32> regionIds
  5: optional i64 ttlMs
  6: required i64 createdAtMs
}

struct RegionInfo {
  1: required i32 id
  /** The Raft group's UUID, never used twice. */
  2: required string uuid
  3: required string database
  /** Ids of the DataNodes that hold a replica; the first is the preferred leader. */
  4: required list<i32> replicas
  5: required i64 createdAtMs
  /** Of replicas, the DataNodes that have yet to say that they made theirs. */
  6: optional list<i32> unmade
  /** UUID of the shared log that the region's entries go through; absent: a log of its own. */
  7: optional string log
}

/** Privileges by name, for the paths that a pattern matches. A name that is not known grants nothing. */
struct PathGrant {
  1: required string path
  2: required set<string> privileges
}

struct RoleInfo {
  1: required string name
  2: required list<PathGrant> grants
}

/** A user and what is kept of the password: see docs/formats/confignode-records.md. Never to be printed. */
struct UserInfo {
  1: required string name
  2: required binary salt
  3: required i32 iterations
  4: required binary storedKey
  5: required binary serverKey
  /** What the user may do by itself; absent: all but manage users, as in 0.1.0. */
  6: optional list<PathGrant> grants
  /** By name; absent: none. */
  7: optional set<string> roles
}

/** A region of a dropped database, hidden from all but the pipes that have still to ship it. */
struct PartingRegion {
  1: required RegionInfo region
  2: required list<i64> pipeNumbers
  /** What the database had; absent: points never expire. */
  3: optional i64 ttlMs
}

/** A region whose drop a pipe with SyncDelOp has delivered; see DeliveredDrop. */
struct DeliveredDropInfo {
  1: required i64 pipeNumber
  2: required i32 regionId
  3: required string regionUuid
  4: required string database
  5: required i64 createdAtMs
  6: required i64 index
  7: required binary content
}

/** One series of a template; its type and storage as the TsFile format numbers them. */
struct TemplateMeasurement {
  1: required string name
  2: required i32 dataType
  3: required i32 encoding
  4: required i32 compression
}
struct TemplateInfo {
  1: required string name
  2: required bool aligned
  3: required list<TemplateMeasurement> measurements
}
/** Devices there and below use the template. */
struct TemplatePathInfo {
  1: required string path
  2: required string template
  /** Another one: series of these devices were removed. */
  3: required i64 generation
}

struct NodeFeatureLevel {
  /** For messages: kind, id and internal address. */
  1: required string name
  /** The highest level that the node supports; 0 if it has not answered. */
  2: required i32 level
}
/** The cluster feature level, and the nodes that hold it down. */
struct FeatureLevelInfo {
  1: required i32 level
  2: required list<NodeFeatureLevel> olderNodes
}

/** The limits of a database; the largest i64 stands for no limit. In a request, 0 keeps the current limit. */
struct SpaceQuotaInfo {
  1: required i64 devices
  2: required i64 series
  3: required i64 diskBytes
}

/** The certificate authority of a cluster. Since 0.4.0. */
struct AuthorityInfo {
  /** PKCS#8. */
  1: required binary privateKey
  /** PEM. */
  2: required string certificate
  3: required list<string> hosts
}

struct EnrolledBox {
  1: required string name
  2: required string clusterId
}

struct JoinCatalog {
  1: optional AuthorityInfo authority
  /** By the SHA-256 of the box's public key, in hexadecimal. */
  2: required map<string, EnrolledBox> boxes
}

struct ReceivedSettingInfo {
  /** A ReceivedSetting. */
  1: required binary setting
  2: required string managedSelection
}

/** What receivers tell their senders about scheduled backups. The history is empty without a schedule. */
struct BackupRoundsInfo {
  1: required string history
  2: required i64 begun
  3: required i64 completed
}

/** What every DataNode caches: where everything is, and who may log in. Any change raises version. */
struct Catalog {
  1: required i64 version
  2: required string clusterId
  3: required string clusterName
  4: required i32 seriesSlotNum
  5: required list<DataNodeLocation> dataNodes
  6: required list<ConfigNodeLocation> configNodes
  7: required list<DatabaseInfo> databases
  8: required list<RegionInfo> regions
  /** Without root as long as its password is the one it has from the start. */
  9: optional list<UserInfo> users
  /** Not among the regions; absent: none. */
  10: optional list<PartingRegion> partings
  /** Absent only if the ConfigNode runs 0.1.0. */
  13: optional list<TemplateInfo> templates
  14: optional list<TemplatePathInfo> templatePaths
  /** Absent: none. */
  11: optional list<RoleInfo> roles
  /** Classes of users' functions by name in upper case; absent: none. */
  15: optional map<string, string> functions
  /** Since 0.4.0. */
  40: optional JoinCatalog joins
  /** By database, since 0.3.0; absent: none. */
  21: optional map<string, SpaceQuotaInfo> quotas
  /** Since 0.4.0; absent: none. */
  22: optional list<DeliveredDropInfo> deliveredDrops
  /** The certificate subject of each revoked sender, or an empty text, by cluster ID. Since 0.4.0. */
  30: optional map<string, string> revoked
  /** "us" or "ns", since 0.4.0; absent: milliseconds. */
  50: optional string timestampPrecision
  /** Only in the answer to a registration, since 0.3.0. Heartbeats keep it current. */
  16: optional FeatureLevelInfo features
  /** TTLs by device, or by a path that ends in .**; 0: points never expire. Absent: none. */
  20: optional map<string, i64> ttlRules
  /** What receivers have set here, and the TTL rules among that. Since 0.5.0; absent: nothing. */
  60: optional list<ReceivedSettingInfo> received
  61: optional map<string, i64> receivedTtlRules
  62: optional BackupRoundsInfo backups
}

/** What is to be done to a catalog so that it is a later one. A whole list that is absent stays as it is. */
struct CatalogChange {
  /** Of the catalog that it is a change of. */
  1: required i64 since
  2: required i64 version
  /** Those that are new or changed. */
  3: required list<DatabaseInfo> databases
  4: required list<string> databasesGone
  5: required list<RegionInfo> regions
  /** By id; some may not have been there. */
  6: required list<i32> regionsGone
  // Whole lists, as in Catalog.
  7: optional list<DataNodeLocation> dataNodes
  8: optional list<ConfigNodeLocation> configNodes
  9: optional list<UserInfo> users
  10: optional list<RoleInfo> roles
  11: optional list<PartingRegion> partings
  12: optional list<TemplateInfo> templates
  13: optional list<TemplatePathInfo> templatePaths
  14: optional map<string, string> functions
  40: optional JoinCatalog joins
  20: optional map<string, i64> ttlRules
  21: optional map<string, SpaceQuotaInfo> quotas
  22: optional list<DeliveredDropInfo> deliveredDrops
  30: optional map<string, string> revoked
  60: optional list<ReceivedSettingInfo> received
  61: optional map<string, i64> receivedTtlRules
  62: optional BackupRoundsInfo backups
}

/** At most one of catalog and change is there; neither when the caller's version is the current one. */
struct CatalogResp {
  1: required Status status
  2: optional Catalog catalog
  3: optional CatalogChange change
}

// ---------------------------------------------------------------- pipes

enum PipeStatus { RUNNING = 1, STOP = 2, DROP = 3 }

struct PipeSinkInfo {
  1: required string name
  2: required string type
  3: required string host
  4: required i32 port
  5: required i64 createdAtMs
  /** As whom the receiver is asked to take data; absent: by its white list alone. */
  6: optional string user
  /** Goes with user; what its proof is made of. Never to be printed. */
  7: optional binary passwordKey
  /** All of a pipe's senders on one DataNode together; absent or 0: no limit. */
  8: optional i64 rateLimitBytesPerSecond
  /** "zstd" or "lz4"; absent: none. */
  9: optional string compression
  /** Receivers are called with TLS, and believed by this file of the sender; empty: by its own trust store. */
  10: optional string trustStore
  /** Absent: the default. */
  11: optional i32 heartbeatIntervalSeconds
  /** The UUID of the only cluster that may receive; absent until the sink is moved. */
  12: optional string receiverCluster
  /** Absent: 0. */
  13: optional i32 lingerMs
  /** The password itself in UTF-8, which IoTDB needs. Only for senders; never to be printed. */
  14: optional binary password
  15: optional bool passwordKept
  /** The texts of LinkAttributes. They include the proxy's password, which is never to be printed. */
  16: optional map<string, string> linkAttributes
}

struct PipeSelectionInfo {
  1: required list<string> patterns
  2: required i64 firstTimeMs // inclusive
  3: required i64 lastTimeMs  // inclusive
  /** Whether the series bring those that record their gaps. Requires feature level 7. */
  4: optional bool addsGaps
}

/** What a pipe sends, apart from its start time. Requires feature level 3. */
struct PipeScopeInfo {
  1: required list<string> patterns
  2: required i64 lastTimeMs // inclusive
  /** The nodes that are inserted after root. */
  3: required list<string> prefixNodes
  4: required bool syncProperties
  /** The selections that ALTER PIPE has replaced, oldest first. */
  5: optional list<PipeSelectionInfo> formerSelections
  /** As in PipeSelectionInfo. */
  6: optional bool addsGaps
}

struct PipeInfo {
  1: required string name
  /** Counter in the ConfigNode's image: a re-created pipe has a higher one. */
  2: required i64 number
  3: required PipeSinkInfo sink
  4: required i64 createdAtMs
  /** Points before this time are not sent. */
  5: required i64 startTimeMs
  6: required bool syncDeletions
  7: required PipeStatus status
  /**
   * Version of the pipe table at which this pipe last changed. A DataNode takes a pipe over, from an operation or
   * from a table, only if this is higher than what it has of that pipe (from an operation: not lower); an operation
   * on a pipe it does not have only if this is higher than its table's version: anything else is late.
   */
  8: optional i64 changedAt
  /** Absent: all series, no end time, no prefix, no properties. */
  9: optional PipeScopeInfo scope
}

/** The whole table; version rises with every change of any pipe. A lower version than the one held is ignored. */
struct PipeTable {
  1: required i64 version
  2: required list<PipeInfo> pipes
}

enum PipeOperation { CREATE = 1, START = 2, STOP = 3, DROP = 4, ALTER = 5 }

enum PipeHealth { NORMAL = 1, WARN = 2, ERROR = 3 }

/** The name of a ProblemCode, and a text. */
struct FindingInfo {
  1: required string code
  2: required string text
}

/** One pipe as one DataNode sees its own senders of it. */
struct PipeReport {
  1: required i64 number
  2: required PipeHealth health
  /** Cause of WARN or ERROR, for logs and SHOW PIPE ... DETAILS; empty when NORMAL. */
  3: required string cause
  /** What the cause describes. Since 0.5.0. */
  4: optional list<FindingInfo> findings
}

struct PipeView {
  1: required PipeInfo pipe
  2: required PipeHealth health
  3: required string cause
}

/**
 * One feed: a pipe and a region that the answering DataNode leads, as of the moment it was asked.
 * Indexes are of the region's log.
 */
struct FeedDetails {
  1: required string region      // UUID
  2: required string database
  3: required PipeHealth health
  4: required string cause
  /** The receiver's address in use, or tried. */
  5: required Endpoint receiver
  6: required bool connected
  /** All up to it is applied at the receiver, by its word since the feed began; 0 before. */
  7: required i64 position
  8: required i64 lastDataIndex
  /** Sealed and not applied at the receiver. */
  9: required i64 filesLeft
  10: required i64 bytesLeft
  /** Over the last minute. */
  11: required i64 bytesPerSecond
  /** Since the oldest of what is not at the receiver was written; 0 with nothing left, absent when not known. */
  12: optional i64 secondsBehind
  /** At the present rate; 0 with nothing left, absent when not known. */
  13: optional i64 secondsToGo
  /** Absent: never since the feed began. */
  14: optional i64 acknowledgedAtMs
  /** The last one, also when it is over; absent: none since the feed began. */
  15: optional string lastError
  16: optional i64 lastErrorAtMs
  /** In memory, and in no file yet; absent: not said. */
  17: optional i64 unsealedRows
  /** The receiver cannot make the database: nothing of the region is sent. */
  18: optional bool databaseRefused
  /** Written to the feed's connections since the feed began. */
  19: optional i64 bytesSent
  /** Absent unless the receiver is IoTDB. */
  20: optional string iotdbVersion
  /** The lag of rows that overtake the backlog. Absent if it equals secondsBehind. */
  21: optional i64 liveLagSeconds
}

/** One row of SHOW PIPE ... DETAILS: a region, and the DataNode that ships it or should. */
struct PipeDetail {
  1: required i32 region
  2: required string database
  3: required DataNodeLocation dataNode
  4: required PipeHealth health
  /** Of a row without feed: why there is none. */
  5: required string message
  6: optional FeedDetails feed
  /** The region is there for its pipes alone: its database was dropped. */
  7: optional bool dropped
  /** Of a row without feed: the region was never written, so the running pipe has nothing to send. */
  8: optional bool unwritten
}
/** A problem of a pipe on a DataNode that concerns no single region. */
struct PipeProblem {
  1: required DataNodeLocation dataNode
  2: required PipeHealth health
  3: required string cause
}
struct PipeDetailsResp {
  1: required Status status
  2: optional PipeInfo pipe
  3: optional list<PipeDetail> details // by region
  /** Of the DataNodes that have no row in details. Absent before 0.4.0. */
  4: optional list<PipeProblem> problems
}

// ---------------------------------------------------------------- senders of other clusters

/** In the order in which SHOW SENDERS lists them. */
enum SenderState { REFUSED = 1, SILENT = 2, BEHIND = 3, ONLINE = 4, REVOKED = 5 }

/** The other end of a connection. A text that is not known is empty. */
struct SenderPeer {
  1: required string address
  2: required string user
  3: required string certificate
  4: required string version
}

/** A pipe of another cluster, as its sender describes it. A text that is not known is empty. */
struct SenderPipe {
  1: required string clusterId
  2: required string clusterName
  /** Empty in a STOP or DROP notice, which identifies the pipe by its number. */
  3: required string name
  4: required i64 number
  5: required i64 createdAtMs
  6: required string prefix
  /** 0 if the sender sends no heartbeats. */
  7: required i32 heartbeatIntervalSeconds
}

struct SenderBacklog {
  1: required i64 bytes
  2: required i64 unsealedRows
  3: required i64 seconds
  /** The lag of the newest rows. Absent if it equals seconds. */
  4: optional i64 liveSeconds
}

/** The latest state of one authenticated connection. Times are on the clock of SendersReport.nowMs. */
struct SenderContact {
  /** Identifies a heartbeat connection, or the source region of a data connection. */
  1: required string channel
  2: required SenderPipe pipe
  3: required SenderPeer peer
  4: required PipeStatus status
  /** Absent if the only news is that the connection has closed. */
  5: optional i64 heardAtMs
  6: required bool open
  7: optional i64 dataAtMs
  /** Why the receiver ended the connection. */
  8: optional string refusal
  /** These three come from a heartbeat. */
  9: optional SenderState state
  10: optional string cause
  11: optional SenderBacklog backlog
  /** The latest SenderStatus of a heartbeat connection (ManagementBytes). Since 0.4.0. */
  12: optional binary report
  /** These two come from a PROBLEMS frame. Since 0.5.0. */
  13: optional list<FindingInfo> findings
  14: optional i32 summarySeconds
  /** Of a data connection. Since 0.5.0. */
  15: optional string database
  /** The tables of INSPECTED frames, by request. Since 0.5.0. */
  16: optional map<i64, binary> answers
  /** The DeviceReports since the previous contact, or else the latest without its changes. Since 0.6.0. */
  17: optional list<binary> devices
}

/** A peer that was refused before it had authenticated. Only its address can be trusted. */
struct RefusedPeer {
  1: required SenderPeer peer
  2: required string cause
  3: required i64 atMs
  /** Whether every peer at this address is refused. */
  4: required bool byAddress
  5: optional SenderPipe claimed
}

/** A device of one sending cluster that another one has written. */
struct DeviceOverwrite {
  1: required string clusterId
  2: required string device
  3: required string byClusterId
}

/** What a DataNode has seen of senders since its last report. */
struct SendersReport {
  /** The DataNode's monotonic clock. */
  1: required i64 nowMs
  2: required list<SenderContact> contacts
  3: required list<RefusedPeer> refused
  4: required list<DeviceOverwrite> overwrites
}
struct SendersReportResp {
  1: required Status status
  /** What to tell senders, by SenderContact.channel. */
  2: optional map<string, DeviceOverwrite> overwrites
  /** The open directives of managed senders (ManagementBytes), by SenderContact.channel. Since 0.4.0. */
  3: optional map<string, binary> directives
  /** KnownDevices, by SenderContact.channel. Since 0.6.0. */
  4: optional map<string, binary> devices
}

/** One run of a DataNode of a sending cluster, as one user. Copies of a node differ only in the number. */
struct SenderProcessId {
  1: required string clusterId
  2: required i32 dataNode
  3: required string user
  4: required i64 number
}

/** What one DataNode of the receiver knows of a process. Times are on the clock of ProcessReport.nowMs. */
struct ProcessSighting {
  1: required SenderProcessId id
  2: required string address
  /** When the receiver sent the latest frame that the process has answered. */
  3: required i64 aliveAtMs
  4: required i64 heardAtMs
  /** The time without contact after which the process is presumed to have ended. */
  5: required i64 timeoutMs
  6: required bool connected
  /** The process says that this cluster has refused it as a copy. */
  7: required bool refusedBefore
  /** The history of a source shows that the process's log fed it before the present sender's. */
  8: required bool original
}

struct ProcessReport {
  1: required i32 dataNode
  /** The DataNode's monotonic clock. */
  2: required i64 nowMs
  /** What has changed since the last report. */
  3: required list<ProcessSighting> sightings
}

/** CHECK: ask the process whether it is alive. RECONNECT: close its connections. */
enum ProcessRuling { ADMIT = 1, WAIT = 2, REFUSE = 3, CHECK = 4, RECONNECT = 5 }

struct ProcessVerdict {
  1: required SenderProcessId id
  2: required ProcessRuling ruling
  /** The message for REFUSE and RECONNECT. */
  3: optional string cause
}
struct ProcessReportResp {
  1: required Status status
  /** Changes with the leader, which must then be told of all connected processes. */
  2: optional i64 arbiterId
  /** For the reported processes, and recent ones that concern all DataNodes. */
  3: optional list<ProcessVerdict> verdicts
}

/** The columns of SHOW SENDERS about management. A text that does not apply is empty, and a number is absent. */
struct SenderManagement {
  1: required string managedSelection
  2: required string settings
  3: required string pending
  4: required string failures
  5: optional i64 freeDiskBytes
  6: optional i64 certificateExpiresAtMs
  7: optional i64 historyFromMs
}

/** One row of SHOW SENDERS. */
struct SenderInfo {
  1: required SenderPipe pipe
  2: required SenderPeer peer
  3: required SenderState state
  4: required string cause
  5: required i64 lastContactMs
  /** Absent for a peer that has not authenticated. */
  6: optional PipeStatus status
  7: optional i64 lastDataMs
  8: optional SenderBacklog backlog
  /** The sender was dropped or replaced, and is not shown. */
  9: optional bool retired
  /** Since 0.4.0. */
  10: optional SenderManagement management
}
struct RevokeSenderResp {
  1: required Status status
  /** For the operator. */
  2: optional string note
}

/** Directives for the senders whose names match a pattern, or for the one with this cluster ID. */
struct DirectivesInfo {
  1: required string senders
  /** Empty for all pipes. */
  2: required string pipe
  /** A list in ManagementBytes. The leader assigns the IDs of new ones. */
  3: required binary directives
  /** Of a stored setting, and the version that has ended it. Since 0.6.0. */
  4: optional i64 version
  5: optional i64 endedBy
  /** Excludes the senders whose first contact is later. */
  6: optional i64 knownAtMs
}

/** ALTER SENDERS. */
struct SettingsChange {
  1: required string senders
  2: required string pipe
  3: required string user
  4: required list<string> attributes
  /** Makes it a SET. In the order of the attributes. */
  5: optional list<string> values
  /** Makes it a REVERT. With neither field, it is a RESET. */
  6: optional i64 target
  7: optional bool dryRun
  /** The paths that the values name. */
  8: optional list<string> paths
}
struct DirectResp {
  1: required Status status
  2: optional i64 id
  /** The numbers of rows of SHOW SENDERS that the directives concern. */
  3: optional i64 senders
  4: optional i64 unreachable
  5: optional i64 notManaged
  /** The remaining fields answer a SettingsChange. */
  6: optional i64 version
  7: optional string note
  /** The settings that a dry run would store, in ManagementBytes. */
  8: optional list<binary> planned
  /** The positions in planned of the settings of each sender, by its cluster ID, a slash and its pipe. */
  9: optional map<string, list<i32>> plannedFor
}

/** A row of SHOW SENDER VERSIONS. */
struct SettingVersionInfo {
  1: required i64 version
  2: required string change
  3: required string senders
  4: required string pipe
  5: required string attribute
  6: optional string value
  7: optional string user
  8: optional i64 timeMs
  9: optional i64 endedBy
}
struct SettingVersionsResp {
  1: required Status status
  2: optional list<SettingVersionInfo> rows
}

/** A row of SHOW SENDER CONFIGURATION. */
struct RunningSettingInfo {
  1: required SenderPipe pipe
  2: required string attribute
  3: required string state
  4: optional string value
  5: optional i64 version
  6: optional string user
  7: optional i64 timeMs
  8: optional i64 storedVersion
}
struct RunningSettingsResp {
  1: required Status status
  2: optional list<RunningSettingInfo> rows
}
struct DirectivesResp {
  1: required Status status
  2: optional list<DirectivesInfo> directives
}

/** A request or an outage of one sender. */
struct SenderEvent {
  1: required SenderPipe pipe
  /** The ID of a request. */
  2: required i64 beganMs
  3: required string state
  /** The result of a request, or the cause of an outage. */
  4: required string text
  5: optional i64 endedMs
  6: optional string request
  7: optional string user
  /** An AnswerTable or a SenderStatus. Since 0.5.0. */
  8: optional binary content
}
struct SenderEventsResp {
  1: required Status status
  /** Newest first. */
  2: optional list<SenderEvent> events
}

struct SendersResp {
  1: required Status status
  /** Problems first, then by name. */
  2: optional list<SenderInfo> senders
}

// ---------------------------------------------------------------- ConfigNodeService

struct RegisterConfigNodeReq {
  1: required string clusterName
  2: required ConfigNodeLocation location // id -1: not yet known
  3: optional string clusterId            // of a restarting node
  /** Drawn at each start of the process: tells a copied folder from the original. */
  4: optional i64 processId
  /** The highest feature level that the node supports; absent before 0.3.0. */
  5: optional i32 featureLevel
}
struct RegisterConfigNodeResp {
  1: required Status status
  2: optional string clusterId
  3: optional i32 nodeId
  4: optional list<ConfigNodeLocation> configNodes
  /** The values of SET CONFIGURATION that a new node takes over. Absent before 0.4.0. */
  5: optional map<string, string> settings
  /** With a refusal: the node was removed from this cluster. Since 0.5.0. */
  6: optional bool removed
}

/** The highest versions that a DataNode has ever received. */
struct MetadataVersions {
  1: required i64 catalog
  2: required i64 pipeTable
}
struct RegisterDataNodeReq {
  1: required string clusterName
  2: required DataNodeLocation location // id -1: not yet known
  3: optional string clusterId          // of a restarting node
  /** Drawn at each start of the process: tells a copied folder from the original. */
  4: optional i64 processId
  /** The highest feature level that the node supports; absent before 0.3.0. */
  5: optional i32 featureLevel
  /** A ConfigNode with lower versions rejects the node. Absent before 0.3.0, and after the operator has accepted older metadata. */
  6: optional MetadataVersions received
  /** The highest version in the node's copy of the pipe table; the ConfigNode continues above it. Absent before 0.3.0. */
  7: optional i64 storedPipeTableVersion
  /** The node's timestamp_precision; absent before 0.4.0, which means milliseconds. */
  8: optional string timestampPrecision
}
struct RegisterDataNodeResp {
  1: required Status status
  2: optional string clusterId
  3: optional i32 nodeId
  4: optional Catalog catalog
  5: optional PipeTable pipes
  /** UUIDs of the shared logs that the node has created and must therefore have on disk. Absent before 0.3.0. */
  6: optional list<string> sharedLogs
  /** The values of SET CONFIGURATION that a new node takes over. Absent before 0.4.0. */
  7: optional map<string, string> settings
  /** With a refusal: the node was removed from this cluster. Since 0.5.0. */
  8: optional bool removed
  /** The system clock of the ConfigNode. Since 0.7.0. */
  9: optional i64 nowMs
  /** The other DataNodes wait as copies, so a node without a fingerprint must wait too. Since 0.7.0. */
  10: optional bool copyWaits
}

struct NodeState {
  1: required i32 id
  2: required NodeStatus status
  /** ConfigNodes: "Leader" or "Follower"; DataNodes: empty. */
  3: required string role
  4: optional i32 dataRegions
}
/** ADDING and REMOVING: a change of the region is under way there. */
enum ReplicaStatus { RUNNING = 1, UNKNOWN = 2, ADDING = 3, REMOVING = 4, READ_ONLY = 5 }

/** One replica as SHOW REGIONS prints it. */
struct ReplicaView {
  1: required i32 region
  2: required i32 node
  3: required ReplicaStatus status
  4: required bool leads
  /** Why it does not take part, when that is known. */
  5: optional string message
}
struct ClusterStateResp {
  1: required Status status
  2: optional Catalog catalog
  3: optional list<NodeState> configNodes
  4: optional list<NodeState> dataNodes
  /** Region id to the DataNode id that leads it, as of the last heartbeats. */
  5: optional map<i32, i32> regionLeaders
  /** By region, then by node. */
  6: optional list<ReplicaView> replicas
}

struct CreateDatabaseReq {
  1: required string name
  2: required bool ifNotExists
  3: optional i32 dataReplicationFactor
  /** Above 0; absent: points never expire. A ConfigNode of 0.1.0 ignores it. */
  4: optional i64 ttlMs
  /** The number of regions. A ConfigNode before 0.4.0 ignores it. */
  5: optional i32 regions
}
/** Options of a sink; what is absent stays as it is. */
struct PipeSinkChange {
  /** With passwordKey; empty takes both away. */
  1: optional string user
  2: optional binary passwordKey
  3: optional i64 rateLimitBytesPerSecond
  /** "zstd", "lz4" or "none". */
  4: optional string compression
  /** Whether with TLS. */
  5: optional bool tls
  /** Goes with tls, see PipeSinkInfo. */
  6: optional string trustStore
  10: optional i32 heartbeatIntervalSeconds
  /** The new host and port. Requires feature level 3. */
  11: optional Endpoint address
  /** Goes with address, see PipeSinkInfo. */
  12: optional string receiverCluster
  /** Requires feature level 3. */
  13: optional i32 lingerMs
  /** Goes with user, see PipeSinkInfo. Requires feature level 3. */
  14: optional binary password
  /** An empty text removes an attribute. Any other requires feature level 4. */
  15: optional map<string, string> linkAttributes
}
struct CreatePipeSinkReq {
  1: required string name
  2: required string type
  3: required string host
  4: required i32 port
  5: optional PipeSinkChange options
}
struct CreatePipeReq {
  1: required string name
  2: required string sink
  3: required i64 startTimeMs
  4: required bool syncDeletions
  5: optional PipeScopeInfo scope
}
struct PipeSinksResp {
  1: required Status status
  2: optional list<PipeSinkInfo> sinks // by creation time
}
struct PipesResp {
  1: required Status status
  2: optional list<PipeView> pipes // by creation time
}
struct VariablesResp {
  1: required Status status
  2: optional map<string, string> variables
}

/** Identifies one change from an IoTDB sender. */
struct Receipt {
  1: required string stream
  2: required i64 fingerprint
  /** If not empty, the receipt is void once the database at or above this path has been dropped. */
  3: required string database
}

struct ReceiptResp {
  1: required Status status
  2: optional bool found
}

struct SetConfigurationReq {
  1: required map<string, string> values
  /** Keys that return to their values in the configuration files. */
  2: required set<string> resets
  /** Absent for all nodes. */
  3: optional i32 node
  4: optional bool checkOnly
}

struct IdentityResp {
  1: required Status status
  2: required string clusterId
  3: required i32 nodeId
  /** Drawn at each start of the process. */
  4: required i64 processId
  /** It knows the records of regions in shared logs. */
  5: optional bool sharedLogs
  /** The highest feature level that the node supports; absent before 0.3.0. */
  6: optional i32 featureLevel
}

struct PrivilegesReq {
  /** A role's name, or a user's. */
  1: required string holder
  2: required bool ofRole
  /** By name; empty: all there are. */
  3: required set<string> privileges
  /** Patterns, at least one. */
  4: required list<string> paths
  /** The statement is GRANT ... ON ... TO or REVOKE ... ON ... FROM. Needs feature level 3. */
  5: optional bool modern
  /** Only with modern. */
  6: optional bool grantOption
}

/** A SELECT INTO that runs again and again. */
struct ContinuousQueryInfo {
  1: required string name
  /** The whole CREATE statement. */
  2: required string statement
  /** Of the session that it came from. */
  3: required string zone
  /** With whose privileges it runs. */
  4: required string user
  5: required i64 everyMs
  /** A run due at T reads from T - startOffsetMs to right before T - endOffsetMs. */
  6: required i64 startOffsetMs
  7: required i64 endOffsetMs
  /** Runs that are late are left out, else made up for. */
  8: required bool discards
  /** In answers only: why the latest run has failed. */
  9: optional string lastError
  /** In answers only: the bytes of QueryProgress. */
  10: optional binary progress
}

struct ReceivedQuery {
  1: required ContinuousQueryInfo query
  2: required i64 boundaryMs
  /** The statement of the existing query of this name, which the receiver may replace. */
  3: optional string replaces
}
struct JoinTokenInfo {
  1: required string id
  /** SHA-256 of the secret; empty in a listing. */
  2: required binary hash
  3: required string creator
  4: required i64 createdAtMs
  5: required i64 expiresAtMs
  6: required i32 uses
  7: required i32 used
  8: required string namePattern
  9: required bool replaces
}

struct JoinTokensResp {
  1: required Status status
  2: optional list<JoinTokenInfo> tokens
}

struct EnrolReq {
  1: required string tokenId
  2: required binary tokenHash
  /** The box's name and the verifier of its password. */
  3: required UserInfo user
  4: required string clusterId
  5: required string key
  /** The box has joined before, and asks on its own because the cloud does not know it. Since 0.5.0. */
  6: optional bool returning
  /** Why the DataNode would refuse the box's pipe. Only a valid token learns it. Since 0.5.0. */
  7: optional string obstacle
}

struct ContinuousQueriesResp {
  1: required Status status
  /** By name. */
  2: optional list<ContinuousQueryInfo> queries
  /** Changes when a query is created or dropped. Since 0.5.0. */
  3: optional i64 version
}

/** Regions that move from a shared log to a new one on the same nodes. */
struct LogSplitReq {
  1: required string log
  2: required string newLog
  /** The database of each, by UUID. */
  3: required map<string, string> regions
  4: required list<DataNodeLocation> peers
}

/** A disk of a DataNode. Both sizes are without the space that rows in memory need. */
struct DiskLoad {
  /** What can be added before it rejects writes; negative if it is beyond that limit. */
  1: required i64 roomBytes
  2: required i64 freeBytes
  3: required set<string> logs
}

/** What a DataNode stores. */
struct NodeLoadResp {
  1: required Status status
  /** The size of the files of each region, by UUID. */
  2: optional map<string, i64> regionBytes
  /** The same for each log, including files that have arrived for a copy. */
  3: optional map<string, i64> logBytes
  /** What a new replica may occupy before its disk counts as full. */
  4: optional i64 roomBytes
  /** On the fullest disk. */
  5: optional i64 freeBytes
  /** Larger logs cannot be spread over the node's disks. */
  6: optional i64 logBytesMax
  /** The logs that have a region which does not serve here. */
  7: optional set<string> impairedLogs
  /** The disks that work, and their size together. Since 0.5.0. */
  8: optional list<DiskLoad> disks
  9: optional i64 sizeBytes
  /** The rows in memory of each region. Since 0.5.0. */
  10: optional map<string, i64> memtableBytes
}

/** What a backup copies of a home directory. */
enum BackupPart {
  HOME = 1,
  DATA_NODE = 2,
  CONFIG_NODE = 3
}

struct BackupJob {
  1: required string history
  /** A random number that the jobs of one backup share. */
  2: required i64 attempt
  3: required BackupPart part
  /** The nodes without which the backup is complete. Since 0.6.0. */
  4: optional set<i32> omitted
  /** The latest result of backupDescent among the ConfigNodes. Since 0.6.0. */
  5: optional i64 descentMs
}

struct BackupUsageInfo {
  1: required i64 requests
  2: required i64 uploadedBytes
  3: required i64 downloadedBytes
  4: required i64 checkedBytes
}

struct BackupCostInfo {
  1: required BackupUsageInfo own
  2: required BackupUsageInfo month
  3: required i32 checkDays
}

/** A success without a number means that the job is still running. */
struct BackupJobResp {
  1: required Status status
  /** Of the backup that the job has completed, or 0. */
  2: optional i32 number
  3: optional i64 sizeBytes
  4: optional i64 uploadedBytes
  5: optional string damage
  6: optional i64 corruptFiles
  /** Both since 0.6.0. */
  7: optional BackupCostInfo cost
  8: optional bool targetInHome
}

/** The row of SHOW BACKUP. */
struct BackupStatusResp {
  1: required Status status
  2: optional string state
  3: optional string target
  4: optional string message
  5: optional i32 number
  6: optional i64 startedAtMs
  7: optional i64 sizeBytes
  8: optional i64 uploadedBytes
  /** Since 0.6.0. */
  9: optional BackupCostInfo cost
}

/** A row of SHOW BALANCER. */
struct BalanceRow {
  1: required string action
  2: required string status
  3: required list<i32> regions
  4: optional i32 fromNode
  5: optional i32 toNode
  6: optional i64 bytes
  7: optional i64 copiedBytes
  8: optional i64 secondsLeft
  9: optional string message
}

struct ProblemInfo {
  1: required FindingInfo finding
  2: required string kind
  3: required string subject
  4: required i64 sinceMs
  /** Of an edge. */
  5: optional string clusterId
  6: optional i64 silencedUntilMs
  /** Of a problem in the history. */
  7: optional i64 endedMs
}

struct ProblemsResp {
  1: required Status status
  /** The most severe first. */
  2: optional list<ProblemInfo> problems
}

struct WebhookInfo {
  1: required string name
  2: required string format
  /** In an answer, only the scheme, the host and the port. */
  3: required string url
  /** The value of the HTTP header. Empty for none, and in an answer. */
  4: required string authorization
  5: required string severity
  /** The time for collecting changes, or between two pings. */
  6: required i64 intervalMs
  /** These three are set only in an answer. */
  7: optional i64 pending
  8: optional i64 deliveredAtMs
  9: optional string failure
}

struct SilenceInfo {
  1: required string name
  2: required string subjects
  /** Empty for all codes. */
  3: required string code
  4: required i64 untilMs
  5: required string creator
  /** In a request: whether it covers only the present problems. Since 0.7.0. */
  6: optional bool onlyPresent
  /** In an answer: the texts of the problems that it is limited to. */
  7: optional string only
}

struct WorkingHoursInfo {
  1: required string name
  2: required string senders
  /** Path patterns; empty for all devices. */
  3: required list<string> devices
  4: required string hours
  5: required string zone
  /** 0 for none. */
  6: required i64 pauseMs
  7: required string creator
}

/** A row of SHOW SENDER DEVICES. */
struct SenderDeviceInfo {
  1: required string sender
  2: required string clusterId
  /** Of a device or a series, at the receiver. */
  3: required string path
  4: required string state
  5: required i64 sinceMs
  6: required i64 limitMs
  7: optional string cause
  8: optional string workingHours
}

struct SenderDevicesResp {
  1: required Status status
  2: optional list<SenderDeviceInfo> devices
}

struct NotificationsResp {
  1: required Status status
  2: optional list<WebhookInfo> webhooks
  3: optional list<SilenceInfo> silences
  /** Since 0.6.0. */
  4: optional list<WorkingHoursInfo> workingHours
}

union NotificationCall {
  1: WebhookInfo createWebhook
  2: string dropWebhook
  3: string verifyWebhook
  4: SilenceInfo createSilence
  5: string dropSilence
  /** These three exist since 0.6.0. */
  6: WorkingHoursInfo createWorkingHours
  7: string dropWorkingHours
  8: list<string> retireDevices
}

struct SavedViewInfo {
  1: required string name
  /** Empty for a shared view whose user was dropped. */
  2: required string owner
  3: required bool shared
  4: required list<string> series
  5: required map<string, string> settings
  /** Set only in an answer. */
  6: optional i64 savedAtMs
}

struct SavedViewsResp {
  1: required Status status
  2: optional list<SavedViewInfo> views
}

struct BalancerResp {
  1: required Status status
  2: optional list<BalanceRow> rows
}

/** Empty if the caller belongs to another cluster. */
struct LocateResp {
  /** Where the answering ConfigNode listens now. */
  1: optional ConfigNodeLocation location
  /** The addresses of the ConfigNodes that have called it. */
  2: optional list<Endpoint> callers
}

service ConfigNodeService {
  /** Who listens here; every ConfigNode answers, leading or not. */
  IdentityResp identify()
  /** Exchanges addresses between ConfigNodes that have no leader. Since 0.6.0. */
  LocateResp locate(1: string clusterId, 2: Endpoint caller)
  /** Succeeds if this node can open a connection to that ConfigNode and gets an answer; code 306 if not. Since 0.5.0. */
  Status callBack(1: string clusterId, 2: i32 nodeId)
  /** Success from the leader; the others say NOT_LEADER, like to everything below. */
  Status lead()
  RegisterConfigNodeResp registerConfigNode(1: RegisterConfigNodeReq req)
  RegisterDataNodeResp registerDataNode(1: RegisterDataNodeReq req)
  /** knownVersion -1 asks for the whole catalog. */
  /** changes: the answer may be a change of the version that the caller has. A DataNode of 0.1.0 does not set it. */
  CatalogResp getCatalog(1: i64 knownVersion, 2: bool changes)
  /** nodesOnly: the answer may leave out databases, regions and all about them. A ConfigNode of 0.1.0 does not. */
  ClusterStateResp getClusterState(1: bool nodesOnly)
  VariablesResp getVariables()

  Status createDatabase(1: CreateDatabaseReq req)
  /** With force: also if an unreachable DataNode may still accept writes to them. */
  Status deleteDatabases(1: list<string> names, 2: bool force)
  /** Of the databases that match; 0 unsets it. From feature level 3 on also of devices, and 2^63-1 is INF. */
  Status setTtl(1: string pattern, 2: i64 ttlMs)

  // These are answered once every DataNode that is up has the new catalog.
  Status createTemplate(1: TemplateInfo template)
  /** Measurements that the template has already stay as they are. */
  Status extendTemplate(1: TemplateInfo added)
  Status dropTemplate(1: string name)
  Status setTemplate(1: string name, 2: string path)
  Status unsetTemplate(1: string name, 2: string path)
  /** Series below these paths were removed. */
  Status renewTemplatePaths(1: list<string> paths)

  /** Answered, as are templates, once every DataNode that is up knows it. Names are in upper case. */
  Status createFunction(1: string name, 2: string className)
  Status dropFunction(1: string name)

  /** Answered once every DataNode that is up knows the quota. Since 0.3.0. */
  Status setSpaceQuota(1: list<string> databases, 2: SpaceQuotaInfo change)

  /** A run is due at boundaryMs, and whole intervals before and after it. */
  Status createContinuousQuery(1: ContinuousQueryInfo query, 2: i64 boundaryMs)
  Status dropContinuousQuery(1: string name)
  /** Omits the queries if their definitions still have the given version, which 0 never is. */
  ContinuousQueriesResp getContinuousQueries(1: i64 knownVersion)
  /** Makes the query run at once, and compute the windows of these timestamps again. Since 0.5.0. */
  Status recomputeContinuousQuery(1: string name, 2: i64 firstTime, 3: i64 lastTime, 4: bool force)

  /** Answered once it is recorded; the regions are moved off in the background, then the node is gone. */
  Status removeDataNode(1: i32 id)
  /** Answered once it is no member of the metadata group any more. */
  Status removeConfigNode(1: i32 id)
  /** These three are answered once recorded, and carried out in the background, by whoever leads. */
  Status extendRegion(1: i32 region, 2: i32 toNode)
  Status removeRegionReplica(1: i32 region, 2: i32 fromNode)
  Status migrateRegion(1: i32 region, 2: i32 fromNode, 3: i32 toNode)
  /** These four are since 0.4.0. */
  Status cancelMigrations()
  /** An empty list stands for all regions. */
  Status unpinRegions(1: list<i32> regions)
  Status setReplicationFactor(1: list<string> databases, 2: i32 factor)
  BalancerResp getBalancer()

  Status startBackup()
  BackupStatusResp getBackupStatus()
  /** Starts a job unless this node knows it, and waits briefly for its end. Since 0.5.0. */
  BackupJobResp runBackupJob(1: BackupJob job)
  /** When the latest backup began that this ConfigNode was part of or restored from; 0 if unknown. Since 0.6.0. */
  i64 backupDescent()

  Status createPipeSink(1: CreatePipeSinkReq req)
  Status dropPipeSink(1: string name)
  Status alterPipeSink(1: string name, 2: PipeSinkChange change)
  /** An empty name lists all. */
  PipeSinksResp getPipeSinks(1: string name)

  Status createPipe(1: CreatePipeReq req)
  Status alterPipe(1: string name, 2: PipeSelectionInfo selection)
  Status startPipe(1: string name)
  Status stopPipe(1: string name)
  Status dropPipe(1: string name)
  /** An empty name lists all. */
  PipesResp getPipes(1: string name)
  /** Asks the DataNodes now, each for a bounded time. */
  PipeDetailsResp getPipeDetails(1: string name)

  /** These three need feature level 3. A report may be repeated. */
  SendersReportResp reportSenders(1: SendersReport report)
  /** From feature level 4. */
  ProcessReportResp reportSenderProcesses(1: ProcessReport report)
  SendersResp getSenders()
  /** sender is a cluster name or a cluster id; an empty pipe stands for all of its pipes. */
  Status dropSender(1: string sender, 2: string pipe)
  /** REVOKE SENDER. Since 0.4.0. */
  RevokeSenderResp revokeSender(1: string sender)
  /** ALTER SENDERS ... SET and the requests to senders. This and the next five calls are since 0.4.0. */
  DirectResp directSenders(1: DirectivesInfo directives)
  Status resetSenderSettings(1: string senders, 2: string pipe, 3: list<string> attributes)
  Status stopSenderRequest(1: i64 id)
  DirectivesResp getSenderSettings()
  /** id is 0 for all requests. */
  SenderEventsResp getSenderRequests(1: string senders, 2: i64 id)
  SenderEventsResp getSenderOutages(1: string senders)

  /** These two need feature level 3. Adding a receipt is idempotent. */
  ReceiptResp findReceipt(1: Receipt receipt)
  Status addReceipt(1: Receipt receipt)

  /** Every node that is not Unknown re-reads its configuration; those that could not are named. */
  Status loadConfiguration()
  /** Only this ConfigNode does, whether it leads or not. */
  Status loadOwnConfiguration()
  /** The parameters this ConfigNode runs with, by key, whether it leads or not. */
  VariablesResp runningSettings()
  /** These three need feature level 3. The leader lets every node check the change before any applies it. */
  Status setConfiguration(1: SetConfigurationReq req)
  Status setOwnConfiguration(1: SetConfigurationReq req)
  /** The parameters that one node runs with, by key. */
  VariablesResp nodeSettings(1: i32 node)

  Status createUser(1: UserInfo user)
  Status dropUser(1: string name)
  Status setPassword(1: UserInfo user)

  Status createRole(1: string name)
  Status dropRole(1: string name)
  Status grantPrivileges(1: PrivilegesReq req)
  Status revokePrivileges(1: PrivilegesReq req)
  Status grantRole(1: string role, 2: string user)
  Status revokeRole(1: string role, 2: string user)

  /** These five need feature level 4. */
  Status createAuthority(1: AuthorityInfo authority)
  Status createJoinToken(1: JoinTokenInfo token)
  Status dropJoinToken(1: string id)
  JoinTokensResp getJoinTokens()
  Status enrol(1: EnrolReq req)
  /** The stored settings that concern the pipe of an enrolled box. Since 0.5.0. */
  DirectivesResp getBoxSettings(1: string name)
  /** The stored settings that concern some senders. This and the next three calls are since 0.5.0. */
  DirectivesResp getSettingsOfSenders(1: string senders)
  SenderEventsResp getSenderStatuses(1: string senders, 2: string pipe)
  SenderEventsResp getSenderAnswers(1: string senders, 2: i64 id)
  /** These three exist since 0.6.0. The first replaces resetSenderSettings, and directSenders for settings. */
  DirectResp alterSenders(1: SettingsChange change)
  SettingVersionsResp getSettingVersions(1: string senders, 2: i64 rowsMax)
  RunningSettingsResp getRunningSettings(1: string senders)
  /** Stores a receiver's settings (ReceivedSetting) and their queries, or none of them. */
  Status acceptSettings(1: list<binary> settings, 2: list<ReceivedQuery> queries)
  /** At a box, the sink of a join with its password key, if there is one. Since 0.5.0. */
  PipeSinksResp getBoxSink()

  /** These three exist since 0.5.0. */
  ProblemsResp getProblems()
  NotificationsResp getNotifications()
  Status manageNotifications(1: NotificationCall call)

  /** These two exist since 0.6.0. The latest end is first in the history. */
  ProblemsResp getProblemHistory()
  SenderDevicesResp getSenderDevices(1: string senders)

  /** The user's own views and the shared ones. */
  SavedViewsResp getSavedViews(1: string user)
  Status saveView(1: SavedViewInfo view)
  /** With ofAnyone, a shared view need not be the user's own. */
  Status dropSavedView(1: string user, 2: string name, 3: bool shared, 4: bool ofAnyone)
}

// ---------------------------------------------------------------- DataNodeService

struct HeartbeatReq {
  1: required string clusterId
  2: required i64 catalogVersion
  3: required i64 pipeTableVersion
  4: required list<ConfigNodeLocation> configNodes
  5: required i64 sentAtMs
  /** Absent before 0.3.0. */
  6: optional FeatureLevelInfo features
  /** Describes the continuous queries whose latest run has failed; absent if there are none. */
  7: optional string continuousQueryFailure
  /** For the receivers of pipes: the problems of the cluster, and the longest interval of its continuous queries. Since 0.5.0. */
  8: optional list<FindingInfo> findings
  9: optional i32 summarySeconds
  /** The IDs of the clusters that SHOW SENDERS lists, or of the first few. Since 0.7.0. */
  10: optional list<string> senders
}
/** A DataNode that takes part in a region, at the address of its Raft server. */
struct RegionPeer {
  1: required i32 node
  2: required Endpoint raft
}

/** One replica of a region, as the DataNode that holds it sees it. */
struct ReplicaState {
  1: required string region      // UUID
  2: required bool leads
  3: required i64 term
  /** False once its Raft server has ended: it takes part no more until it is started again. */
  4: required bool running
  /** Who takes part by its log, at the Raft addresses known there. */
  5: required list<RegionPeer> members
  6: required i64 appliedIndex
  7: required i64 durableIndex
  /** Not running: why it cannot be opened. Running: why it is being copied from another replica. */
  8: optional string failure
  /** The estimated heap of the schemas of its regions; absent before 0.3.0. */
  9: optional i64 schemaBytes
  /** Why it could not serve all requests as the leader; absent before 0.4.0. */
  10: optional string impairment
  /** During a change of members: the old ones, whose majority is needed too. Absent before 0.4.0. */
  11: optional list<i32> formerMembers
}

struct HeartbeatResp {
  1: required Status status
  2: required i32 nodeId
  3: required i64 pipeTableVersion
  /** Ids of the regions with a log of their own that this node leads, for ConfigNodes of 0.1.0: replicas say the same. */
  4: required list<i32> ledRegions
  5: required list<PipeReport> pipes
  6: required bool readOnly
  /** Every replica on this node of a shared log, or of a region with a log of its own. */
  7: optional list<ReplicaState> replicas
  /** Drawn when the process started: tells a node from another one on a copy of its folder. */
  8: optional i64 processId
  /** On the disk of the data folder. */
  9: optional i64 diskFreeBytes
  /** Most such replicas this node's memory allows, those it has included. */
  10: optional i32 replicasMax
  /** It can hold regions in shared logs. */
  11: optional bool sharedLogs
  /** The highest feature level that the node supports; absent before 0.3.0. */
  12: optional i32 featureLevel
  /** The cluster feature level by which the node works; absent before 0.3.0. */
  13: optional i32 clusterFeatureLevel
  /** By how much the schemas on the node may still grow; absent before 0.3.0. */
  20: optional i64 schemaBytesFree
  /** The number of data directories; absent before 0.4.0. */
  21: optional i32 disks
  /** The problems of the node. Since 0.5.0. */
  22: optional list<FindingInfo> findings
  /** The name under which the node waits as a copy; absent if it does not wait. Since 0.7.0. */
  30: optional string waitingCopy
}

struct FeedDetailsResp {
  1: required Status status
  2: optional list<FeedDetails> feeds
  /** UUIDs of the regions led here that were never written, and so have no feed. */
  3: optional list<string> unwrittenRegions
  /** The part of the pipe's health that concerns no single region. Absent before 0.4.0. */
  4: optional PipeReport general
}

struct PartRegionResp {
  1: required Status status
  /** Pipes whose receivers have all of the region and, where they take deletions, that it was dropped. */
  2: optional list<i64> passedPipes
  /** The log index of the drop. Since 0.4.0. */
  3: optional i64 dropIndex
  /** A DropContent for each passed pipe that can repeat the drop. Since 0.4.0. */
  4: optional map<i64, binary> dropContents
}

struct CreateRegionReq {
  1: required RegionInfo region
  /** Where the replicas' Raft servers listen, in the order of region.replicas. */
  2: required list<DataNodeLocation> peers
  /** An empty member that waits for the region's leader to take it in; peers may be empty then. */
  3: optional bool joins
}

struct ChangeRegionMembersReq {
  1: required string region      // UUID
  2: required list<RegionPeer> members
}

struct PipeOperationReq {
  1: required PipeOperation operation
  2: required PipeInfo pipe
}

/** A series whose schema refuses a piece. */
struct RefusedSeries {
  1: required string device
  2: required string measurement
  3: required string reason
}

/** Which write an entry belongs to, the same at each attempt. */
struct WriteIdentity {
  /** Of the process that took the statement. */
  1: required string writerUuid
  2: required i64 number
  /** An attempt before this one may have taken effect. */
  3: required bool again
}

/** A value as far as it is needed to compare it with another. */
union ClaimedValue {
  1: double real
  2: i64 integer
  /** The bytes of a BLOB, or the text of any other value. */
  3: binary text
  /** Stands for a text of more than 64 bytes. */
  4: i64 textHash
}

/** A row as it was sent; see SentRow and Origin of the DataNode. */
struct ClaimedRow {
  1: required i64 time
  2: required i32 droppedNanos
  /** The name of an Origin.Place. */
  3: required string place
  4: required i64 spelling
  5: required i64 topic
  6: required bool distinct
  /** Unique in the cluster; 0 if the row belongs to no message. */
  7: required i64 message
  8: required i32 indexInMessage
  9: required list<ClaimedValue> values
  /** Absent if the previous row of the device has the same. */
  10: optional list<string> names
}

struct ClaimedDevice {
  1: required string regionUuid
  2: required string device
  3: required list<ClaimedRow> rows
}

/** The writes of one process that have not finished. All others with a number below nextWrite have. */
struct UnfinishedWrites {
  1: required i64 process
  2: required i64 nextWrite
  3: required set<i64> writes
}

struct ClaimReq {
  /** The node must lead this region. It skips the devices of other regions that it does not lead. */
  1: required string regionUuid
  2: required i64 write
  3: required UnfinishedWrites unfinished
  4: required list<ClaimedDevice> devices
}

/** A row that has moved to another time, or of which points are refused. */
struct RowDecision {
  /** The index among the rows of its device. */
  1: required i32 row
  2: required i64 time
  3: required list<string> refused
  /** The name of the Refusal of the first refused point. */
  4: optional string cause
}

struct ClaimResp {
  1: required Status status
  /** The regions for which the node has decided, each with the number of its tenure as their leader. */
  2: optional map<string, i64> tenures
  /** By device. */
  3: optional map<string, list<RowDecision>> decisions
}

/** The outcome of one log entry. index is set with code 200, actualRecord may be with 1191. */
struct ProposeResp {
  1: required Status status
  /** The entry's log index. */
  2: optional i64 index
  /** Compare-and-set refused (code 1191): the record the region has, encoded; empty when it has none. */
  3: optional binary actualRecord
  /** With other codes than 200 and 1191: true when the log holds the entry, without effect; else it is not known to be there. */
  4: optional bool logged
  /** Set when the schema refuses a piece: every series it refuses. */
  5: optional list<RefusedSeries> conflicts
  /** With code 200, of a piece: a device that the pipe of another cluster (UUID) brought last. */
  6: optional string sharedDevice
  7: optional string sharedWith
}

struct SeriesQuery {
  1: required string region      // UUID
  2: required list<string> patterns
  /** Only series with this tag; a node of 0.1.0 ignores it, and has no tags. */
  3: optional string tagKey
  4: optional string tagValue
  5: optional bool tagContains   // a part of the value is enough
  /** Asks for the deleted series instead. Version 0.2.0 ignores it. */
  6: optional bool deleted
  /** Only the series of devices that this cluster's pipes have written. Version 0.2.0 ignores it. */
  7: optional string broughtBy
  /** See StoredPatterns. Versions before 0.7.0 ignore it, and use the widened patterns of field 2. */
  8: optional list<string> exactPatterns
}
struct SeriesRow {
  1: required string device
  2: required string measurement
  3: required bool aligned
  4: required i32 dataType
  5: required i32 encoding
  6: required i32 compression
  7: optional string alias
  8: optional map<string, string> tags
  9: optional map<string, string> attributes
  10: optional map<string, string> deadband
  /** As in log entries; absent while it is undecided. */
  11: optional binary sampling
}
struct SeriesResp {
  1: required Status status
  2: optional list<SeriesRow> series
  3: optional map<string, list<string>> deleted   // measurements by device
}

struct ScanReq {
  1: required string region      // UUID
  /** Parallel lists: column i is measurements[i] of devices[i]. */
  2: required list<string> devices
  3: required list<string> measurements
  4: required i64 startTimeMs    // inclusive
  5: required i64 endTimeMs      // inclusive
  6: required bool descending
  /** Rows wanted at most; 0 is no limit. */
  7: required i64 limit
  /** Data type of each column, as the TsFile library numbers them. */
  8: required list<i32> types
  /** The number by which cancelRead stops the work for this request. Since 0.6.0. */
  9: optional i64 readId
}
struct ScanResp {
  1: required Status status
  2: optional i64 scanId
  /** One TsBlock as TsBlockSerde writes it; absent at the end. */
  3: optional binary block
}
struct CountResp {
  1: required Status status
  /** One per column of the request. */
  2: optional list<i64> counts
}

/** What is known of the scan's series, pane by pane of time. */
struct SummaryReq {
  /** Ascending; its limit is of panes. */
  1: required ScanReq scan
  /** Where a pane begins. */
  2: required i64 originMs
  /** How long each is; 0 for a single one with all of time. */
  3: required i64 stepMs
  /** Columns for each series, in the order of the enum Statistic. */
  4: required list<i32> statistics
  /** The number of series in all requests of the query. It decides whether pages are cached. */
  5: optional i32 querySeries
  /** The components of a StepRule, all or none. Since 0.6.0; the tolerance -1 since 0.7.0. */
  6: optional double holdMax
  7: optional double wrapsAt
  8: optional double tolerance
}

struct StageChunkReq {
  /** Name the staging node chose: letters, digits, '-' and '.', never a path. */
  1: required string name
  2: required i64 offset
  3: required binary data
  /** Of data. */
  4: required i32 crc32c
  /** The file is whole: answered once it is on disk. */
  5: required bool last
  6: required string region      // UUID: the file goes to its staging folder
}

struct RegionSyncStateReq {
  1: required string region      // UUID
  2: required string clusterId   // of the source
  3: required string sourceRegion
}
/** A series that a pipe has quarantined, see QuarantinedRange of the DataNode. */
struct RegionQuarantineReq {
  1: required string region      // UUID
  2: required i64 pipeNumber
  /** Whether the pipe has no SyncDelOp, so that the times include deleted points. */
  3: optional bool sendsDeleted
}
struct QuarantinedSeriesRow {
  1: required string device
  2: required string measurement
  3: required i64 sinceIndex
  /** 0: nobody has asked for it to rejoin. */
  4: required i64 rejoinIndex
  5: required i64 sinceMs
  6: required string reason
  /** Time stamps of what is quarantined; absent: there is nothing, or no point left of it. */
  7: optional i64 firstTimeMs
  8: optional i64 lastTimeMs
}
struct RegionQuarantineResp {
  1: required Status status
  2: optional list<QuarantinedSeriesRow> series // ordered by series
}

/** Hashes of what the region's leader holds, see DigestQuery of the DataNode. */
struct RegionDigestReq {
  1: required string region      // UUID
  2: required string device
  3: required list<string> measurements
  /** First and last time of each span, both inclusive. */
  4: required list<i64> spans
  5: required i32 cut            // 1 as asked, 2 every so many rows, 3 each row
  6: required i32 rowsPerCut
  /** Cluster whose pipes' rows are left out; absent: none. */
  7: optional string withoutOrigin
  /** Cluster of whose rows those are left out that stand in corrupt files; absent: of none. */
  8: optional string withoutRottenOf
  /** The TsFile code of the type as which each measurement is hashed; absent: the stored types. */
  9: optional list<i8> types
  /** The timestamp precision of the asker, and that of this cluster. Absent if they are equal. */
  10: optional string askerPrecision
  11: optional string storedPrecision
}
struct RegionDigestResp {
  1: required Status status
  /** Of each cut: first time, last time, rows (-1 too many), two halves of the hash. */
  2: optional list<i64> digests
  3: optional bool complete
}

/** A sealed file of the region's leader that is corrupt, and that nobody else has. */
struct CorruptFileInfo {
  1: required i64 end
  2: required i64 lengthBytes
  3: required i32 crc32c
  4: required i64 firstTime
  5: required i64 lastTime
}
struct RegionCorruptFilesResp {
  1: required Status status
  2: optional list<CorruptFileInfo> files
}

struct RegionUsageResp {
  1: required Status status
  2: optional i64 devices
  3: optional i64 series
  4: optional i64 diskBytes
}

struct SchemaShareResp {
  1: required Status status
  2: optional i64 bytes
}

struct SeriesNamesResp {
  1: required Status status
  /** The measurements by device; empty after the last page. */
  2: optional map<string, list<string>> devices
}

/** Rows of one source for a corrupt file, staged at the region's leader. */
struct RegionMendReq {
  1: required string region      // UUID
  2: required i64 end
  3: required i32 crc32c
  4: required string clusterId
  5: required string sourceRegion
  /** In the staging folder; absent: the source has none. */
  6: optional string stagedName
  7: required i64 sentFromMs
  /** Since 0.6.0, in which clusterId and sourceRegion are empty for REPAIR REGIONS. */
  8: optional bool force
}
struct RegionMendResp {
  1: required Status status
  2: optional i32 state          // 2 waits for other sources, 3 done, 4 not, 5 ask again
  3: optional string text
}

struct PendingResendResp {
  1: required Status status
  2: optional i64 endIndex
}

struct RegionSyncStateResp {
  1: required Status status
  2: optional binary record      // encoded; absent: none
  3: optional binary ledger      // encoded; absent: none
  4: optional binary propertyPosition  // encoded; absent: none
  5: optional string propertyWarning   // set together with propertyPosition
  6: optional binary sourceHistory     // encoded; absent: none
}

/** One row of SHOW PIPES on the receiver's side, from one ledger. */
struct ReceivedPipe {
  1: required string name
  2: required i64 createdAtMs
  3: required string senderAddress
  4: required PipeStatus status
  5: required string database
  6: required PipeHealth health
  /** The sender's number of the pipe: one that is created anew has a higher one. */
  7: optional i64 number
  /** In the sender's certificate; absent without one. */
  8: optional string subject
  /** Of the sender; absent before 0.3.0. */
  9: optional string clusterId
}
struct ReceivedPipesResp {
  1: required Status status
  2: optional list<ReceivedPipe> pipes
}

/** One file of a region as of its last durable range. */
struct RegionFile {
  /** Relative to the region's folder; the parts are letters, digits, '-' and '.', joined by '/'. */
  1: required string name
  2: required i64 lengthBytes
  3: required i32 crc32c
}
struct SharedRegion {
  1: required string uuid
  2: required string database
  3: required i64 durableIndex
}
struct SharedRegionsResp {
  1: required Status status
  2: optional list<SharedRegion> regions
  /** UUIDs of the regions that have ended; absent before 0.4.0. */
  3: optional list<string> ended
}
struct RegionImageResp {
  1: required Status status
  /** Names the image in this process until it is closed, or nobody has read it for a while. */
  2: optional i64 imageId
  3: optional list<RegionFile> files
}
struct FileChunkResp {
  1: required Status status
  /** Empty at and beyond the end of the file. */
  2: optional binary data
  /** Of data. */
  3: optional i32 crc32c
}
/** The file of a LoadFile entry. */
struct LoadFileRef {
  1: required string region      // UUID
  2: required string stagedName  // letters, digits, '-' and '.', never a path
  3: required i64 lengthBytes
  4: required i32 crc32c
}

/** A sealed file that is not what its manifest says. */
struct ScrubFinding {
  1: required string path
  2: required i64 lengthBytes
  3: required bool repaired
  /** What is wrong, and from where it was repaired or why not. */
  4: required string what
}
/** One replica whose sealed files were looked at. */
struct ScrubbedReplica {
  1: required string region      // UUID
  2: required i32 files
  3: required i64 bytes
  4: required list<ScrubFinding> corrupt // not more than 1,000
  5: required i32 corruptCount
}
struct ScrubResp {
  1: required Status status
  /** Of a scrub that was begun. */
  2: optional i64 scrubId
  3: optional bool done
  /** Of the replicas that are done. */
  4: optional list<ScrubbedReplica> replicas
  /** Checked so far. */
  5: optional i64 bytes
}

/** A statement that runs, or ran, in the background of one DataNode. */
struct BackgroundTask {
  1: required i32 id
  2: required string user
  3: required string statement
  /** RUNNING, FINISHED, FAILED, STOPPED. */
  4: required string state
  5: required i64 startedAtMs
  /** 0 while it runs. */
  6: required i64 endedAtMs
  7: required string progress
}
struct BackgroundTasksResp {
  1: required Status status
  2: optional list<BackgroundTask> tasks
}

/** A row of SHOW COLLECTORS. Since 0.5.0. */
struct CollectorInfo {
  1: required string name
  2: required i32 nodeId
  3: required string state
  4: required string url
  5: required string path
  6: required i32 variables
  7: required i32 rejected
  8: required i64 storedValues
  9: required i64 retimedValues
  10: required string cause
  11: optional i64 confirmedAtMs
  12: optional i64 clockOffsetMs
  13: optional i64 bufferSeconds
  14: optional i64 gapStartMs
  15: optional i64 gapEndMs
}
struct TaskColumn {
  1: required string name
  /** As TsFiles number types. */
  2: required byte type
}
struct TaskResultResp {
  1: required Status status
  2: optional list<TaskColumn> columns
  /** The block asked for; none behind the last. */
  3: optional binary block
}

/** One run of a continuous query: it reads from fromMs to right before toMs. */
struct ContinuousQueryRun {
  1: required string name
  /** Tells the query from a dropped one of the same name. */
  2: required i64 generation
  3: required string statement
  4: required string zone
  5: required string user
  6: required i64 fromMs
  7: required i64 toMs
  /** The bytes of QueryProgress. Set if the cluster has the feature CONTINUOUS_PROGRESS. */
  8: optional binary progress
}

struct ContinuousQueryRunResp {
  1: required Status status
  /** The bytes of QueryProgress after the run. */
  2: optional binary progress
  /** The path patterns that the query reads and writes. */
  3: optional list<string> sources
  4: optional list<string> targets
  /** Why the query stores no results. Since 0.6.0. */
  5: optional FindingInfo finding
}

/** See ChangedTimes.Query. Each series has a device, a measurement and the time at which its scan starts. */
struct WrittenTimesReq {
  1: required string region
  2: required list<string> devices
  3: required list<string> measurements
  4: required list<i64> firstTimes
  5: required i64 afterIndex
  6: required i64 afterEpoch
  7: required i64 allFrom
  8: required i64 lastTime
  9: required i64 gap
  10: required i32 pointsMax
}

/** See ChangedTimes.OfSeries. */
struct SeriesWrittenTimes {
  /** The first and the last time of each range. */
  1: required list<i64> written
  2: required bool local
  3: required i64 resumeAt
}

struct WrittenTimesResp {
  1: required Status status
  2: optional bool recorded
  3: optional list<SeriesWrittenTimes> series
}

/** See HorizonsRequest. Each series has a device and a measurement. */
struct HorizonsReq {
  1: required string region
  2: required list<string> devices
  3: required list<string> measurements
  4: required i64 afterIndex
  5: required i64 afterEpoch
  6: required i32 precision
}

/** See SeriesHorizon. */
struct SeriesHorizonInfo {
  1: required i64 last
  2: required map<i64, i64> ends
  3: required i64 advancedFirst
  4: required i64 advancedLast
}

struct HorizonsResp {
  1: required Status status
  2: optional list<SeriesHorizonInfo> series
}

/** A bad quality that a DataNode has written for the MQTT session of another. */
struct MqttMark {
  1: required string session
  2: required string device
  3: required string measurement
  4: required i64 time
}

struct MqttJournalResp {
  /** Changes with the entries. It is never 0. */
  1: required i64 revision
  /** See docs/formats/mqtt-series.md. It has no entries if the caller has this revision. */
  2: required binary state
  /** Those that were written while the caller did not answer. */
  3: required list<MqttMark> marks
}

/** See RemovalHistory.Query. */
struct RemovalHistoryReq {
  1: required string region
  2: required list<string> patterns
  3: required i64 afterIndex
  4: required i64 afterEpoch
  5: required i64 knownDeletion
  /** As in SeriesQuery. */
  6: optional list<string> exactPatterns
}

/** See DeletionEffect. */
struct DeletionEffectInfo {
  1: required i32 kind
  2: required i64 firstRow
  3: required i64 lastRow
  4: required i64 atMs
}

/** See RemovalHistory.Entry. */
struct DeletionEntryInfo {
  1: required i64 index
  2: required bool fresh
  3: required bool series
  4: required DeletionEffectInfo effect
}

/** Series that have the same deletions. */
struct SeriesDeletions {
  1: required map<string, list<string>> measurementsByDevice
  2: required list<DeletionEntryInfo> entries
}

/** See RemovalHistory. */
struct RemovalHistoryResp {
  1: required Status status
  2: optional i64 index
  3: optional i64 epoch
  4: optional i64 lastDeletion
  5: optional i64 expiredBefore
  6: optional list<DeletionEffectInfo> drops
  7: optional list<SeriesDeletions> deletions
  8: optional map<i32, i64> expiredByDevice
}

service DataNodeService {
  HeartbeatResp heartbeat(1: HeartbeatReq req)
  /** Answered once this node's copy of the catalog is of this version or a later one. */
  Status takeCatalog(1: i64 version)
  /** This node's copy of the catalog, if it is later than that version. Since 0.7.0. */
  CatalogResp laterCatalog(1: i64 version)
  /** Like takeCatalog, but fails while the other DataNodes have not heard of this one. Since 0.7.0. */
  Status announceNode(1: i64 version)
  Status createRegion(1: CreateRegionReq req)
  Status deleteRegion(1: string regionUuid)
  /** At the leader of a shared log: records that a region has ended, even if it has never begun. */
  Status endRegion(1: string regionUuid, 2: string logUuid)
  /** At the leader of the old log: answered once the regions have left it. These three need feature level 4. */
  Status beginLogSplit(1: LogSplitReq req)
  /** Creates this node's replica of the new log from the regions that have left. */
  Status createSplitLog(1: LogSplitReq req)
  NodeLoadResp nodeLoad()
  /** Starts a job unless this node knows it, and waits briefly for its end. Since 0.5.0. */
  BackupJobResp runBackupJob(1: BackupJob job)
  /**
   * At the region's leader (elsewhere code 1192): its database is dropped, and pipes have still to ship it. Answered
   * once the region's log says so. Repeatable; says which pipes are through.
   */
  PartRegionResp partRegion(1: string regionUuid)
  /**
   * At the region's leader (elsewhere code 1192): answered once exactly these take part, new ones having caught up.
   * Repeatable; a list equal to the present one is success at once. A member with another address than known moves there.
   */
  Status changeRegionMembers(1: ChangeRegionMembersReq req)
  /** At the region's leader (elsewhere code 1192): answered once the other member leads. */
  Status transferRegionLeader(1: string regionUuid, 2: i32 toNode)
  Status operatePipe(1: PipeOperationReq req)
  Status replacePipeTable(1: PipeTable table)
  /** Every feed of this pipe here. */
  FeedDetailsResp pipeDetails(1: i64 number)
  Status loadConfiguration()
  /** Needs feature level 3. */
  Status setConfiguration(1: SetConfigurationReq req)
  /** The parameters this DataNode runs with, by key. */
  VariablesResp runningSettings()

  /**
   * entry is a log entry as docs/formats/log-entry.md writes it. Without write it may be applied twice
   * when it is sent twice.
   */
  ProposeResp propose(1: string regionUuid, 2: binary entry, 3: WriteIdentity write)
  /** Decides which points may be written (ADR 126). Answered by the region's leader. Needs feature level 7. */
  ClaimResp claimPoints(1: ClaimReq req)
  /**
   * A leader begins to decide for these regions. Waits briefly for this node's writes that were admitted in other
   * tenures, and returns whether all have finished. Needs feature level 7.
   */
  bool beginTenures(1: map<string, i64> tenures)
  /** Answered once all that was written before is in durable files. */
  ProposeResp flush(1: string regionUuid)
  SeriesResp findSeries(1: SeriesQuery query)
  ScanResp openScan(1: ScanReq req)
  ScanResp nextBlock(1: i64 scanId)
  Status closeScan(1: i64 scanId)
  /** Stops the calls with this readId or scanId. Since 0.6.0. */
  Status cancelRead(1: i64 id)
  CountResp count(1: ScanReq req)
  /** The first rows, in one block. */
  ScanResp summarize(1: SummaryReq req)

  Status stageChunk(1: StageChunkReq req)
  RegionSyncStateResp regionSyncState(1: RegionSyncStateReq req)
  /** Answered by the region's leader. */
  RegionQuarantineResp regionQuarantine(1: RegionQuarantineReq req)
  /** Answered by the region's leader; see PendingResendRequest of the DataNode. */
  PendingResendResp pendingResend(1: string regionUuid, 2: i64 pipeNumber, 3: i32 revision, 4: bool running)
  /** Answered by the region's leader. */
  RegionDigestResp regionDigest(1: RegionDigestReq req)
  /** Corrupt files that hold nothing but what that cluster's pipes brought. Answered by the region's leader. */
  RegionCorruptFilesResp regionRotten(1: string regionUuid, 2: string clusterId)
  /** Answered by the region's leader. */
  RegionMendResp mendRegion(1: RegionMendReq req)
  /** Answered by the region's leader. Since 0.3.0. */
  RegionUsageResp regionUsage(1: string regionUuid)
  /** The schema memory that a sending cluster may still take. Answered by the region's leader. Since 0.6.0. */
  SchemaShareResp schemaShare(1: string regionUuid, 2: string senderUuid)
  /** A page of the devices at or below a path. Answered by the region's leader. Since 0.6.0. */
  SeriesNamesResp seriesNames(1: string regionUuid, 2: string path, 3: string afterDevice)
  ReceivedPipesResp receivedPipes()
  /** How much the schemas on this node may still grow; negative if they exceed its limit. Since 0.3.0. */
  i64 schemaBytesFree()

  /** Begins to look at the sealed files of these regions' replicas here; those that are not here are passed over. */
  ScrubResp beginScrub(1: list<string> regionUuids)
  /** Answered when it is done, or after a moment; a scrub nobody asks for in two minutes is dropped. */
  ScrubResp awaitScrub(1: i64 scrubId)

  /**
   * Begins the run, or waits for it when it runs here; code 1193 after a moment: ask again. Runs that nobody asks for
   * any more end.
   */
  Status runContinuousQuery(1: ContinuousQueryRun run)
  /** The same for a run with progress. Since 0.4.0. */
  ContinuousQueryRunResp advanceContinuousQuery(1: ContinuousQueryRun run)
  /** Answered by the region's leader. Since 0.5.0. */
  WrittenTimesResp writtenTimes(1: WrittenTimesReq req)
  /** Answered by the region's leader. Since 0.7.0. */
  HorizonsResp horizons(1: HorizonsReq req)
  /** Answered by the region's leader. Since 0.5.0. */
  RemovalHistoryResp removalHistory(1: RemovalHistoryReq req)

  /** Since 0.5.0. */
  list<CollectorInfo> collectors()
  /** The series that MQTT writes at this node, and until when it has listened (ADR 136). Since 0.7.0. */
  MqttJournalResp mqttJournal(1: i32 callerId, 2: i64 knownRevision)

  BackgroundTasksResp backgroundTasks()
  /** What a task found, a block of rows at a time. */
  TaskResultResp taskResult(1: i32 id, 2: i32 block)
  Status stopTask(1: i32 id)

  // The replicas of one region, to each other.
  /** All regions whose entries are in that log. */
  SharedRegionsResp sharedRegions(1: string logUuid)
  /** How many regions of the log this node could not serve as its leader; the largest i32 if the log is not open. Since 0.4.0. */
  i32 unservedRegions(1: string logUuid)
  /** Whether this node can open a connection to that DataNode and gets an answer. Since 0.5.0. */
  bool callBack(1: i32 nodeId)
  /** Of a region, or of a shared log: that one's holds nothing but where the log begins. */
  RegionImageResp openRegionImage(1: string regionUuid)
  FileChunkResp readRegionImage(1: i64 imageId, 2: string name, 3: i64 offset, 4: i32 lengthMax)
  Status closeRegionImage(1: i64 imageId)
  FileChunkResp readLoadFile(1: LoadFileRef file, 2: i64 offset, 3: i32 lengthMax)
  /** Fetches the staged file from that node, unless it is here whole; durable on return. */
  Status stageFrom(1: LoadFileRef file, 2: DataNodeLocation node)
}

struct SecretAnswer {
  1: required Status status
  /** The name of the SecretStage that the node has now. */
  2: required string stage
  /** Set if the node keeps the secret that an earlier leader has begun to distribute. */
  3: optional string earlierOffer
}

/** Served on both internal ports, multiplexed under the name "secret". Needs feature level 7. */
service SecretService {
  /** Stores the secret unless the node has another one, and advances to the named SecretStage. Idempotent. */
  SecretAnswer offer(1: string secret, 2: string stage)
}
