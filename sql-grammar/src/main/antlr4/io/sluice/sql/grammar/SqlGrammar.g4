parser grammar SqlGrammar;

options { tokenVocab = SqlLexer; }

import QueryGrammar;

/*
 * Statements stand side by side under one rule, not factored by their first word: then a wrong second word is
 * reported with what was read so far. Only parentheses make a rule enter itself again, and the lexer bounds those.
 */
singleStatement : statement SEMI* EOF ;

statement
  : CREATE (DATABASE | STORAGE GROUP) path (WITH attribute (COMMA? attribute)*)?          # createDatabase
  | SET STORAGE GROUP TO path (WITH attribute (COMMA? attribute)*)?                       # setStorageGroup
  | ALTER (DATABASE | STORAGE GROUP) path WITH attribute (COMMA? attribute)*              # alterDatabase
  | (DELETE | DROP) (DATABASE | STORAGE GROUP) path (COMMA path)*
      ({"FORCE".equalsIgnoreCase(getCurrentToken().getText())}? force=ID)?                # dropDatabases
  | SET SPACE QUOTA attribute (COMMA attribute)* ON path (COMMA path)*                    # setSpaceQuota
  | SHOW SPACE QUOTA (path (COMMA path)*)?                                                # showSpaceQuota
  | SHOW (DATABASES | STORAGE GROUP) DETAILS? path? limits                                # showDatabases
  | COUNT (DATABASES | STORAGE GROUP) path?                                               # countDatabases
  | SET TTL (TO | FOR) path (INT | DURATION | INF)                                        # setTtl
  | UNSET TTL (TO | FROM | FOR) path                                                      # unsetTtl
  | SHOW (ALL TTL | TTL ON path (COMMA path)*)                                            # showTtl
  | CREATE TIMESERIES path alias? definition tagging*                                     # createTimeseries
  | CREATE ALIGNED TIMESERIES path LPAREN alignedColumn (COMMA alignedColumn)* RPAREN     # createAlignedTimeseries
  | (DELETE | DROP) TIMESERIES path (COMMA path)*                                         # dropTimeseries
  | ALTER TIMESERIES path alteration                                                      # alterTimeseries
  | SHOW LATEST? TIMESERIES path? (WHERE seriesFilter)? (WHERE condition)?
      (ORDER BY TIMESERIES (ASC | DESC)?)? limits                                         # showTimeseries
  | SHOW SAMPLING path? limits                                                            # showSampling
  | COUNT TIMESERIES path? (WHERE seriesFilter)? (WHERE condition)?
      (GROUP BY LEVEL EQ INT)?                                                            # countTimeseries
  | COUNT NODES path LEVEL EQ INT                                                         # countNodes
  | SHOW CHILD (PATHS | NODES) path?                                                      # showChildren
  | SHOW DEVICES path? (WITH (DATABASE | STORAGE GROUP))?
      (WHERE deviceFilter)? (WHERE condition)? limits                                     # showDevices
  | COUNT DEVICES path? (WHERE deviceFilter)? (WHERE condition)?                          # countDevices
  | templateStatement                                                                     # aboutTemplates
  | DELETE FROM path (COMMA path)* (WHERE condition)?                                     # deleteData
  | INSERT INTO path insertColumns ALIGNED? VALUES insertRows                             # insert
  | select                                                                                # selectStatement
  | EXPLAIN (ANALYZE VERBOSE?)? select                                                    # explain
  // The flag names IoTDB's memtables for rows in order and out of order: here they are one.
  | FLUSH (path (COMMA path)*)? (TRUE | FALSE)? scope?                                    # flush
  | FULL? MERGE scope?                                                                    # merge
  | CLEAR identifier? CACHE scope?                                                        # clearCache
  | LOAD CONFIGURATION (MINUS identifier)? scope?                                         # loadConfiguration
  | SET CONFIGURATION setting (COMMA? setting)* (ON INT)?                                 # setConfiguration
  | SHOW ALL? CONFIGURATION (ON INT)?                                                     # showConfiguration
  | LOAD STRING (COMMA STRING)*
      (attribute (COMMA? attribute)* | WITH LPAREN (attribute COMMA)* attribute? RPAREN)? # loadFiles
  | SCRUB (REGIONS | REGION INT (COMMA INT)*) scope? DETACHED?                            # scrub
  | REPAIR (REGIONS | REGION INT (COMMA INT)*)
      ({"FORCE".equalsIgnoreCase(getCurrentToken().getText())}? force=ID)? DETACHED?      # repairRegions
  | SET TIME_ZONE EQ zone                                                                 # setTimeZone
  | SET SQL_DIALECT EQ identifier                                                         # setSqlDialect
  | SHOW (CURRENT_USER | CURRENT_SQL_DIALECT | CURRENT_TIMESTAMP | CURRENT_DATABASE)      # showCurrent
  | SHOW VERSION                                                                          # showVersion
  | SHOW USAGE                                                                            # showUsage
  | SHOW COLLECTORS                                                                       # showCollectors
  | SHOW CLUSTER DETAILS?                                                                 # showCluster
  | SHOW CLUSTERID                                                                        # showClusterId
  | SHOW DATANODES                                                                        # showDataNodes
  | SHOW CONFIGNODES                                                                      # showConfigNodes
  | SHOW (DATA | SCHEMA)? REGIONS (OF (DATABASE | STORAGE GROUP)? path (COMMA path)*)?
      (ON NODEID INT (COMMA INT)*)? limits                                                # showRegions
  | SHOW VARIABLES                                                                        # showVariables
  | SHOW FUNCTIONS                                                                        # showFunctions
  | SHOW TRIGGERS                                                                         # showTriggers
  | SHOW (PIPEPLUGINS | TOPICS | SUBSCRIPTIONS | AINODES | MODELS | VIEW path? limits)    # showExtensions
  | SHOW (CONTINUOUS QUERIES | CQS)                                                       # showContinuousQueries
  | CREATE FUNCTION identifier AS STRING (USING identifier STRING)?                       # createFunction
  | DROP FUNCTION identifier                                                              # dropFunction
  | DROP TRIGGER identifier                                                               # dropTrigger
  | (CREATE (STATELESS | STATEFUL)? | START | STOP) TRIGGER refused                       # trigger
  | CREATE (CONTINUOUS QUERY | CQ) identifier resample? timeoutPolicy? BEGIN select END   # createContinuousQuery
  | DROP (CONTINUOUS QUERY | CQ) identifier                                               # dropContinuousQuery
  | RECOMPUTE (CONTINUOUS QUERY | CQ) identifier
      ({"FORCE".equalsIgnoreCase(getCurrentToken().getText())}? force=ID)?
      (WHERE condition)?                                                                  # recomputeContinuousQuery
  | SET SYSTEM refused                                                                    # setSystem
  | SHOW AVAILABLE URLS                                                                   # showAvailableUrls
  | SHOW (QUERIES | QUERY PROCESSLIST) limits                                             # showQueries
  | KILL QUERY queryId                                                                    # killQuery
  | KILL ALL QUERIES                                                                      # killAllQueries
  | EXTEND REGION INT (COMMA INT)* TO to=INT                                              # extendRegion
  | REMOVE REGION INT (COMMA INT)* FROM from=INT                                          # removeRegion
  | MIGRATE REGION INT (COMMA INT)* FROM from=INT TO to=INT                               # migrateRegion
  | CANCEL ALL MIGRATIONS                                                                 # cancelMigrations
  | UNPIN (REGIONS | REGION INT (COMMA INT)*)                                             # unpinRegions
  | SHOW BALANCER                                                                         # showBalancer
    | SHOW BACKUP                                                                           # showBackup
    | SHOW BACKUPS (IN STRING)?                                                             # showBackups
    | START BACKUP                                                                          # startBackup
  | REMOVE (DATANODE | DATANODES) INT (COMMA INT)*                                        # removeDataNodes
  | REMOVE CONFIGNODE INT                                                                 # removeConfigNode
  | SHOW PIPESINKTYPE                                                                     # showPipeSinkTypes
  | SHOW (PIPESINKS | PIPESINK identifier?)                                               # showPipeSinks
  | CREATE PIPESINK (IF NOT EXISTS)? name=identifier AS type=identifier
      (LPAREN sinkAttribute (COMMA? sinkAttribute)* RPAREN)?                              # createPipeSink
  | ALTER PIPESINK name=identifier SET?
      LPAREN sinkAttribute (COMMA? sinkAttribute)* RPAREN                                 # alterPipeSink
  | DROP PIPESINK (IF EXISTS)? identifier                                                 # dropPipeSink
  | SHOW (PIPES | PIPE identifier?) limits                                                # showPipes
  | SHOW PIPE identifier DETAILS (OF DATABASE? path (COMMA path)*)? limits                # showPipeDetails
  | SHOW PIPE identifier QUARANTINE                                                       # showPipeQuarantine
  | RETRY PIPE identifier QUARANTINE
      ({"FORCE".equalsIgnoreCase(getCurrentToken().getText())}? force=ID)?                # retryPipeQuarantine
  | VERIFY PIPE identifier (WHERE condition)? DETACHED?                                   # verifyPipe
  | REPAIR PIPE identifier
      ({"FORCE".equalsIgnoreCase(getCurrentToken().getText())}? force=ID)?
      (WHERE condition)? DETACHED?                                                        # repairPipe
  | SHOW SENDERS (WHERE condition)? limits                                                # showSenders
  | DROP SENDER (sender=identifier | STRING) (PIPE pipe=identifier)?                      # dropSender
  | REVOKE SENDER (sender=identifier | STRING)                                            # revokeSender
  | management                                                                            # managementStatement
  | problems                                                                              # problemStatement
  | FETCH PIPE identifier WHERE condition DETACHED?                                       # fetchPipe
  | RESTORE (DATABASE | TIMESERIES)? series+=path (COMMA series+=path)* FROM BACKUP INT? (IN STRING)?
      (WHERE condition)? (INTO into=path)? DETACHED?                                      # restore
  | SHOW TASKS                                                                            # showTasks
  | CREATE AUTHORITY (WITH attribute (COMMA? attribute)*)?                                # createAuthority
  | CREATE JOIN TOKEN (WITH attribute (COMMA? attribute)*)?                               # createJoinToken
  | SHOW JOIN TOKENS                                                                      # showJoinTokens
  | DROP JOIN TOKEN STRING                                                                # dropJoinToken
  | SHOW TASK INT                                                                         # showTask
  | STOP TASK INT                                                                         # stopTask
  | CREATE PIPE (IF NOT EXISTS)? name=identifier
      ( TO sink=identifier (FROM LPAREN select RPAREN)? (WITH attribute (COMMA? attribute)*)?
      | (WITH pipeClause)+ | pipeAttributes )                                             # createPipe
  | ALTER PIPE (IF EXISTS)? name=identifier
      ((FROM LPAREN select RPAREN)? (WITH attribute (COMMA? attribute)*)? | pipeChange+)  # alterPipe
  | SHOW CREATE PIPE identifier                                                           # showCreatePipe
  | START PIPE identifier                                                                 # startPipe
  | STOP PIPE identifier                                                                  # stopPipe
  | DROP PIPE (IF EXISTS)? identifier                                                     # dropPipe
  | CREATE USER userName password=STRING                                                  # createUser
  | DROP USER userName                                                                    # dropUser
  | ALTER USER userName SET PASSWORD password=STRING                                      # setPassword
  | LIST USER                                                                             # listUsers
  | rights                                                                                # rightsStatement
  | (START | STOP | SHOW) PIPESERVER                                                      # pipeServer
  ;

// ---- problems and their notifications

problems
  : SHOW PROBLEMS (WHERE condition)? limits                                               # showProblems
  | CREATE (WEBHOOK | SILENCE) identifier (WITH attribute (COMMA? attribute)*)?           # createNotification
  | DROP (WEBHOOK | SILENCE) identifier                                                   # dropNotification
  | VERIFY WEBHOOK identifier                                                             # verifyWebhook
  | SHOW PROBLEM HISTORY (WHERE condition)? limits                                        # showProblemHistory
  | SHOW SENDER DEVICES senders?? (WHERE condition)? limits                               # showSenderDevices
  | RETIRE (DEVICE | DEVICES) path (COMMA path)*                                          # retireDevices
  | CREATE WORKING HOURS identifier (WITH attribute (COMMA? attribute)*)?                 # createWorkingHours
  | DROP WORKING HOURS identifier                                                         # dropWorkingHours
  | SHOW WORKING HOURS                                                                    # showWorkingHours
  | SHOW (WEBHOOKS | SILENCES)                                                            # showNotifications
  ;

// ---- management of senders

management
  : EXPLAIN? ALTER SENDERS senders (PIPE pipe=identifier)? SET attribute (COMMA attribute)* # setSenders
  | ALTER SENDERS senders (PIPE pipe=identifier)? RESET attributeKey (COMMA attributeKey)* # resetSenders
  | EXPLAIN? ALTER SENDERS senders (PIPE pipe=identifier)?
      REVERT (attributeKey (COMMA attributeKey)*)? TO VERSION INT                         # revertSenders
  | START SENDERS senders (PIPE pipe=identifier)?                                         # startSenders
  | RETRY SENDERS senders (PIPE pipe=identifier)? QUARANTINE                              # retrySenders
  | RECOMPUTE SENDERS senders (CONTINUOUS QUERY | CQ) name=identifier
      ({"FORCE".equalsIgnoreCase(getCurrentToken().getText())}? force=ID)?
      (WHERE condition)?                                                                  # recomputeSenders
  | SHOW SENDER VERSIONS senders?? limits                                                 # showSenderVersions
  | SHOW SENDER CONFIGURATION senders?                                                    # showSenderConfiguration
  | (VERIFY | REPAIR) SENDERS senders (WHERE condition)?                                  # compareSenders
  | FETCH SENDERS senders FROM LPAREN select RPAREN                                       # fetchSenders
  | STOP SENDER REQUEST INT                                                               # stopSenderRequest
  | INSPECT SENDERS senders subject=identifier path?                                      # inspectSenders
  | SHOW SENDER ANSWER INT senders?                                                       # showSenderAnswer
  | SHOW RECEIVED SETTINGS                                                                # showReceivedSettings
  | SHOW SENDER SETTINGS senders?                                                         # showSenderSettings
  | SHOW SENDER (REQUESTS senders? | REQUEST INT)                                         # showSenderRequests
  | SHOW SENDER OUTAGES senders?                                                          # showSenderOutages
  ;
senders : identifier | STRING ;

// ---- continuous queries

resample
  : RESAMPLE (EVERY every=DURATION)? (BOUNDARY condition)?
      (RANGE start=DURATION (COMMA end=DURATION)?)?
  ;
timeoutPolicy : TIMEOUT POLICY (BLOCKED | DISCARD) ;

// ---- time series

definition    : WITH? type=typeName? (COMMA? WITH? attribute)* ;
typeName      : ID | TIMESTAMP ;
alias         : LPAREN aliasName RPAREN ;
aliasName     : identifier | STRING ;
tagging       : (TAGS | ATTRIBUTES) LPAREN attribute (COMMA attribute)* RPAREN ;
alteration
  : RENAME from=attributeKey TO to=attributeKey                               # renameProperty
  | SET attribute (COMMA attribute)*                                          # setProperties
  | SET DATA TYPE typeName                                                    # setDataType
  | SET SAMPLING (ON CHANGE | EVERY DURATION | IRREGULAR | AUTO) (BY IMPORT)? # setSampling
  | DROP attributeKey (COMMA attributeKey)*                                   # dropProperties
  | ADD TAGS attribute (COMMA attribute)*                                     # addTags
  | ADD ATTRIBUTES attribute (COMMA attribute)*                               # addAttributes
  | UPSERT (ALIAS EQ aliasName)? tagging*                                     # upsertProperties
  ;
seriesFilter
  : TIMESERIES CONTAINS STRING                                                # pathFilter
  | TAGS LPAREN attributeKey RPAREN (EQ | CONTAINS) attributeValue            # tagFilter
  | attributeKey (EQ | CONTAINS) attributeValue                               # propertyFilter
  ;
deviceFilter  : DEVICE CONTAINS STRING | TEMPLATE ((EQ | NE) STRING | IS NOT? NULL) ;
alignedColumn : identifier alias? definition tagging* ;
limits        : (LIMIT limit=INT (OFFSET offset=INT)? | OFFSET offset=INT (LIMIT limit=INT)?)? ;

// ---- templates

templateStatement
  : CREATE template identifier ALIGNED? templateSeries?                       # createTemplate
  | ALTER template identifier ADD templateSeries                              # extendTemplate
  | DROP template identifier                                                  # dropTemplate
  | SET template identifier TO path                                           # setTemplate
  | UNSET template identifier FROM path                                       # unsetTemplate
  | SHOW (SCHEMA | DEVICE) TEMPLATES                                          # showTemplates
  | SHOW NODES IN template identifier                                         # showTemplateNodes
  | SHOW PATHS SET template identifier                                        # showTemplatePaths
  | SHOW PATHS path? USING template identifier                                # showTemplateDevices
  | CREATE TIMESERIES (OF | USING) template ON path                           # useTemplate
  | (DEACTIVATE | (DELETE | DROP) TIMESERIES OF) template identifier?
      FROM path (COMMA path)*                                                 # deactivateTemplate
  ;
template       : (SCHEMA | DEVICE) TEMPLATE ;
templateSeries : LPAREN alignedColumn (COMMA alignedColumn)* RPAREN ;

// ---- roles and privileges

rights
  : CREATE ROLE role=identifier                                               # createRole
  | DROP ROLE role=identifier                                                 # dropRole
  | GRANT ROLE? role=identifier TO userName                                       # grantRole
  | REVOKE ROLE? role=identifier FROM userName                                    # revokeRole
  | GRANT holder PRIVILEGES privileges (ON path (COMMA path)*)?               # grantPrivileges
  | REVOKE holder PRIVILEGES privileges (ON path (COMMA path)*)?              # revokePrivileges
  | GRANT privileges ON path (COMMA path)* TO holder (WITH GRANT OPTION)?     # grantOn
  | REVOKE privileges ON path (COMMA path)* FROM holder                       # revokeOn
  | LIST (ROLE | ALL? ROLE OF USER userName)                                  # listRoles
  | LIST ALL? USER OF ROLE role=identifier                                    # listUsersOfRole
  | LIST PRIVILEGES OF? holder (ON path (COMMA path)*)?                       # listPrivileges
  ;
holder     : USER userName | ROLE role=identifier ;
privileges : identifier (COMMA identifier)* ;

// ---- rows. Each is turned into values when it ends and leaves the tree: a statement may have a million.

insertColumns : LPAREN insertColumn (COMMA insertColumn)* RPAREN ;
insertColumn  : TIME | TIMESTAMP | identifier ;
insertRows    : insertRow (COMMA? insertRow)* ;
insertRow     : LPAREN literal (COMMA literal)* RPAREN ;
literal
  : NULL                                                # nullLiteral
  | TRUE                                                # trueLiteral
  | FALSE                                               # falseLiteral
  | (PLUS | MINUS)? (number | NAN)                      # numberLiteral
  | STRING                                              # stringLiteral
  | BLOB                                                # blobLiteral
  | (DATETIME | NOW LPAREN RPAREN) (sign DURATION)*     # timeLiteral
  ;
sign   : PLUS | MINUS ;
number : INT DOT? | DECIMAL | EXPONENT | DOT (INT | EXPONENT) ;

// ---- words

path       : ROOT (DOT node)* ;
suffixPath : node (DOT node)* ;
node       : identifier | TIME | TIMESTAMP | ROOT | GLOB | STAR | STARS ;

userName       : identifier | ROOT ;
setting        : key=STRING EQ (value=STRING | DEFAULT) ;
scope          : ON (LOCAL | CLUSTER) ;
queryId        : STRING | identifier | INT ;
zone           : STRING | (identifier | INT | DECIMAL | PLUS | MINUS | SLASH)+ ;
// The pipes of IoTDB 2.x. PipeClauseBuilder checks the words, such as SOURCE and MODIFY, which are no keywords.
pipeChange     : verb=identifier pipeClause ;
pipeClause     : part=identifier pipeAttributes ;
pipeAttributes : LPAREN (pipeAttribute COMMA?)* RPAREN ;
pipeAttribute  : key=STRING EQ value=STRING ;

attribute      : attributeKey EQ attributeValue ;
attributeKey   : identifier | STRING ;
// A number is no sink's attribute, which is said when the statement is executed; an ip without quotes ends in one.
sinkAttribute  : sinkKey EQ attributeValue ;
sinkKey        : identifier | STRING | number ;
attributeValue : sign? number | identifier | TIME | TIMESTAMP | STRING | DATETIME ;

serverKeyword
  : AINODES | CURRENT_DATABASE | CURRENT_SQL_DIALECT | CURRENT_TIMESTAMP | CURRENT_USER | DEFAULT | MODELS | NODEID
  | PIPEPLUGINS | SQL_DIALECT | SUBSCRIPTIONS | TOPICS | VIEW
  ;

identifier : ID | QUOTED_ID | DURATION | EXPONENT | keyword | serverKeyword ;
keyword
  : ANSWER | INSPECT | RECEIVED
  | ADD | ALIAS | ALIGN | ALIGNED | ALL | ALTER | AND | AS | ASC | ATTRIBUTES | AVAILABLE | BEGIN | BETWEEN | BLOCKED
  | BOUNDARY | BY | CACHE | CASE | CHILD | CLEAR | CLUSTER | CLUSTERID | CONFIGNODE | CONFIGNODES | CONFIGURATION
  | CONTAINS | CONTINUOUS | COUNT | CQ | CQS | CREATE | DATA | DATABASE | DATABASES | DATANODE | DATANODES | DEACTIVATE
  | DELETE | DESC | DETACHED | DETAILS | DEVICE | DEVICES | DISABLE | DISCARD | DROP | ELSE | END | EVERY | EXISTS | EXPLAIN
  | EXTEND | FALSE | FETCH | FILL | FLUSH | FOR | FROM | FULL | FUNCTION | FUNCTIONS | GRANT | GROUP | HAVING | IF | IN | INF | INSERT | INTO
  | IS | KILL | LAST | LATEST | LEVEL | LIKE | LIMIT | LIST | LOAD | LOCAL | MERGE | MIGRATE | NAN | NODES | NOT | NOW
  | NULL | NULLS | OF | OFFSET | ON | OPTION | OR | ORDER | PASSWORD | PATHS | PIPE | PIPES | PIPESERVER | PIPESINK | PIPESINKS
  | PIPESINKTYPE | POLICY | PRIVILEGES | PROCESSLIST | QUARANTINE | QUERIES | QUERY | RANGE | REGEXP | REGION | REGIONS
  | RECOMPUTE | REMOVE | RENAME | REPAIR | RESAMPLE | RETRY | REVOKE | ROLE | SCHEMA | SCRUB | SELECT | SENDER | SENDERS
  | QUOTA | SET | SHOW | SLIMIT | SPACE
  | SOFFSET | START | STATEFUL | STATELESS | STOP | STORAGE | SYSTEM | TAGS | TASK | TASKS | TEMPLATE | TEMPLATES
  | THEN | TIMEOUT | TIMESERIES | TIME_ZONE | TO | TRIGGER | TRIGGERS | TRUE | TTL | UNSET | UPSERT | URLS | USER
  | AUTHORITY | JOIN | TOKEN | TOKENS | OUTAGES | REQUEST | REQUESTS | RESET | REVERT | SETTINGS | VERSIONS
  | ANALYZE | ESCAPE | VERBOSE | TYPE | BACKUP | BACKUPS | RESTORE | BALANCER | CANCEL | MIGRATIONS | UNPIN | USAGE | COLLECTORS
  | HOLD | PROBLEMS | SILENCE | SILENCES | WEBHOOK | WEBHOOKS | HISTORY | HOURS | PROBLEM | RETIRE | WORKING
  | AUTO | CHANGE | IMPORT | IRREGULAR | RAW | SAMPLING
  | USING | VALUES | VARIABLES | VERIFY | VERSION | WHEN | WHERE | WITH
  ;
