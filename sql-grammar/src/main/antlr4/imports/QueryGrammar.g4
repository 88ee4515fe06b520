parser grammar QueryGrammar;

// ---- queries. Wider than what is executed, so that what is not can be refused by name.

select
  : SELECT LAST? selectColumn (COMMA selectColumn)* intoClause? FROM path (COMMA path)* (hold? WHERE condition)? selectTail*
  ;
leadingCondition : condition selectTail* SEMI* EOF ;
selectColumn : condition (AS (identifier | STRING))? ;
hold         : HOLD (FOR DURATION)? | RAW ;
intoClause   : INTO intoTarget (COMMA intoTarget)* ;
// The device may begin with a placeholder, which is a name to the lexer: "::" or one with "${1}".
intoTarget   : ALIGNED? suffixPath LPAREN identifier (COMMA identifier)* RPAREN ;
selectTail
  : GROUP BY grouping (COMMA grouping)*                                                   # groupBy
  | hold                                                                                  # laterHold
  | HAVING condition                                                                      # having
  | ORDER BY sortKey (COMMA sortKey)*                                                     # orderBy
  | FILL LPAREN condition (COMMA DURATION)? RPAREN                                        # fill
  | (LIMIT | OFFSET | SLIMIT | SOFFSET) INT                                               # limitOrOffset
  | ALIGN BY (TIME | identifier)                                                          # align
  | DISABLE ALIGN refused                                                                 # disableAlign
  ;
// Entered when the words before it are complete: they are refused then, and what follows is never read.
refused : ;

grouping
  : TIME? LPAREN (timeWindow COMMA)? DURATION (COMMA DURATION)? RPAREN                    # byTime
  | TIME? LPAREN (timeWindow COMMA)? identifier shifts? COMMA STRING RPAREN               # byCalendar
  | identifier EQ INT (COMMA INT)*                                                        # byLevel
  | identifier LPAREN condition (COMMA condition)* RPAREN                                 # byValues
  ;
shifts : LPAREN STRING (COMMA STRING)* RPAREN ;
timeWindow
  : LBRACKET condition COMMA condition RPAREN
  | LPAREN condition COMMA condition RBRACKET
  ;
sortKey : condition (ASC | DESC)? (NULLS identifier)? ;

// ---- expressions

condition   : conjunction ((OR | BAR) conjunction)* ;
conjunction : negation ((AND | AMP) negation)* ;
negation    : NOT* comparison ;
// Read from the left: a > b IS NULL asks whether a > b has no value.
comparison  : expression predicate* ;
predicate
  : (LT | LE | GT | GE | EQ | EQEQ | NE) expression                                       # compare
  | NOT? BETWEEN expression AND expression                                                # between
  | NOT? (IN | CONTAINS) LPAREN expression (COMMA expression)* RPAREN                     # in
  | NOT? (LIKE STRING (ESCAPE STRING)? | REGEXP STRING)                                   # like
  | IS NOT? NULL                                                                          # isNull
  ;
expression : term (sign term)* ;
term       : factor ((STAR | SLASH | PERCENT) factor)* ;
// The exclamation mark belongs to what it touches, NOT to the whole comparison.
factor     : (sign | BANG)* primary ;
primary
  : constant                                                                              # constantOperand
  | (TIME | TIMESTAMP)                                                                    # timeOperand
  | CASE condition? (WHEN condition THEN condition)+ (ELSE condition)? END                # caseWhen
  | identifier LPAREN (argument (COMMA argument)*)? RPAREN                                # function
  | suffixPath                                                                            # pathOperand
  | LPAREN condition RPAREN                                                               # grouped
  ;
// CAST(s AS INT32), SUBSTRING(s FROM 1 FOR 2)
argument : condition (AS (identifier | STRING | TIMESTAMP) | FROM INT (identifier INT)?)? ;
constant : number | DURATION | STRING | BLOB | DATETIME | NOW LPAREN RPAREN | TRUE | FALSE | NULL | NAN ;
