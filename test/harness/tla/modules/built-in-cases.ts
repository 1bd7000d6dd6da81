/**
 * One formula for each built-in operator that the definitions-*.ts tables do not cover, and the
 * list of refused operators. Each formula must be TRUE. Expected values follow the
 * CommunityModules, their Java overrides where there are any.
 */
type Cases = Readonly<Record<string, Readonly<Record<string, string>>>>;

/** The files that exist when a formula starts. */
export const givenFiles: Readonly<Record<string, string>> = {
  'stock.csv': 'bolt;12\nnut;7;spare\n',
  'stock.json': '{"bolt": [12, true]}',
  'stock.ndjson': '1\n\n"two"\n',
  'note.txt': 'a\r\nb',
};

/** Stands before the formulas. `Contents` gives the text of a file. */
export const helpers = `
IO == INSTANCE IOUtils
Txt == [format |-> "TXT", charset |-> "UTF-8", openOptions |-> <<>>]
Contents(file) == IO!Deserialize(file, Txt).stdout
Sack == (2 :> 2) @@ (5 :> 1)
Chain == [node |-> 1..4, edge |-> {{1, 2}, {2, 3}}]
Loop == [node |-> {1}, edge |-> {{1}}]
Ratio(n, d) == [num |-> n, den |-> d]
Red == [fill |-> "red"]
Shape(tag, attrs, text) == [name |-> tag, attrs |-> attrs @@ Red, children |-> <<>>, innerText |-> text]`;

const r = String.raw;

export const cases: Cases = {
  Apalache: {
    ':=': '(1 := 1) /\\ ~(1 := 2)',
    Skolem: 'Skolem(4) = 4',
    Expand: 'Expand({4}) = {4}',
    ConstCardinality: 'ConstCardinality(4) = 4',
    Guess: 'Guess({4}) = 4',
    MkSeq: 'MkSeq(2, LAMBDA i : 3 * i) = <<3, 6>>',
    Repeat: 'Repeat(LAMBDA x, i : 10 * x + i, 2, 7) = 712 /\\ Repeat(+, -1, 7) = 7',
    ApaFoldSet: 'ApaFoldSet(+, 1, {2, 4}) = 7',
    ApaFoldSeqLeft: 'ApaFoldSeqLeft(-, 9, <<2, 4>>) = 3',
    FunAsSeq: 'FunAsSeq(<<7, 8, 9>>, 2, 3) = <<7, 8>>',
    SetAsFun: 'SetAsFun({<<2, 2>>, <<5, 1>>}) = Sack',
  },
  BagsExt: {
    BagAdd: 'BagAdd(Sack, 5)[5] = 2 /\\ BagAdd(Sack, 6)[6] = 1',
    BagRemove: 'BagRemove(Sack, 2)[2] = 1 /\\ BagRemove(Sack, 5) = (2 :> 2)',
    BagRemoveAll: 'BagRemoveAll(Sack, 2) = (5 :> 1)',
    MapThenFoldBag: r`MapThenFoldBag(+, 0, LAMBDA x : x * x, LAMBDA S : CHOOSE x \in S : TRUE, Sack) = 33`,
    FoldBag: 'FoldBag(Append, <<>>, Sack) = <<2, 2, 5>>',
    SumBag: 'SumBag(Sack) = 9',
    ProductBag: 'ProductBag(Sack) = 20',
  },
  Combinatorics: {
    factorial: 'factorial[5] = 120',
    choose: 'choose(6, 2) = 15 /\\ choose(70, 69) = 70',
  },
  CSV: {
    CSVRead: r`CSVRead(<<"part", "n">>, ";", "stock.csv") = <<[part |-> "bolt", n |-> "12"], [part |-> "nut", n |-> "7"]>>`,
    CSVRecords: 'CSVRecords("stock.csv") = 2 /\\ CSVRecords("absent.csv") = 0',
    CSVWrite: r`CSVWrite("%2$s|%s|%-3s|%%", <<"a", 4>>, "o") /\ CSVWrite("%s", <<{1}>>, "o") /\ Contents("o") = "4|\"a\"|4  |%\n{1}\n"`,
    CSVWriteRecord: r`CSVWriteRecord([p |-> 1], ",", TRUE, "o") /\ CSVWriteRecord([p |-> 2], ",", FALSE, "o") /\ Contents("o") = "p\n1\n2\n"`,
  },
  DyadicRationals: {
    Zero: 'Zero = Ratio(0, 1)',
    One: 'One = Ratio(1, 1)',
    IsDyadicRational: 'IsDyadicRational(Ratio(3, 8)) /\\ ~IsDyadicRational(Ratio(1, 6))',
    Add: 'Add(Ratio(3, 8), Ratio(1, 8)) = Ratio(1, 2) /\\ Add(Zero, Ratio(2, 4)) = Ratio(2, 4)',
    Half: 'Half(Ratio(3, 4)) = Ratio(3, 8)',
    PrettyPrint: 'PrettyPrint(Ratio(3, 8)) = "3/8"',
  },
  IOUtils: {
    IOEnv: 'IOEnv = [STAGE |-> "test"]',
    atoi: 'atoi("+41") = 41 /\\ atoi("-3") = -3',
    zeroPadN: 'zeroPadN(41, 4) = "0041"',
    Deserialize: r`Deserialize("note.txt", Txt) = [exitValue |-> 0, stdout |-> "a\r\nb", stderr |-> ""] /\ Deserialize("absent", Txt).exitValue = 1`,
    Serialize: r`/\ Serialize("abc", "o", Txt).exitValue = 0
      /\ Serialize("X", "o", [Txt EXCEPT !.openOptions = <<"WRITE">>]).exitValue = 0
      /\ Serialize(<<[a |-> 1]>>, "o", [Txt EXCEPT !.format = "NDJSON", !.openOptions = <<"APPEND">>])
      /\ Serialize("lost", "o", [Txt EXCEPT !.openOptions = <<"CREATE_NEW">>]).exitValue = 1
      /\ Serialize("lost", "p", [Txt EXCEPT !.openOptions = <<"WRITE">>]).exitValue = 1
      /\ Contents("o") = "Xbc{\"a\":1}\n"`,
  },
  Json: {
    ToJson: r`ToJson([a |-> {1}]) = "{\"a\":[1]}"`,
    ToJsonArray: 'ToJsonArray(<<3, 4>>) = "[3,4]"',
    ToJsonObject: r`ToJsonObject(<<3>>) = "{\"0\":3}"`,
    JsonDeserialize: 'JsonDeserialize("stock.json") = [bolt |-> <<12, TRUE>>]',
    ndJsonDeserialize: 'ndJsonDeserialize("stock.ndjson") = <<1, "two">>',
    JsonSerialize: 'JsonSerialize("new/o", <<1>>) /\\ Contents("new/o") = "[1]"',
    ndJsonSerialize: r`ndJsonSerialize("note.txt", <<1, 2>>) /\ Contents("note.txt") = "1\n2\n"`,
  },
  Option: {
    Some: 'Some(1) = Variant("Some", 1)',
    None: 'VariantTag(None) = "None"',
    IsSome: 'IsSome(Some(1)) /\\ ~IsSome(None)',
    IsNone: 'IsNone(None) /\\ ~IsNone(Some(1))',
    OptionCase: 'OptionCase(Some(1), LAMBDA x : x + 1, LAMBDA u : 0) = 2',
    OptionGetOrElse: 'OptionGetOrElse(None, 5) = 5 /\\ OptionGetOrElse(Some(1), 5) = 1',
    OptionMap: r`OptionMap(Len, Some("ab")) = Some(2) /\ OptionMap(Len, None) = None`,
    OptionFlatMap: r`OptionFlatMap(OptionGuess, Some({})) = None /\ OptionFlatMap(Some, Some(2)) = Some(2) /\ OptionFlatMap(Some, None) = None`,
    OptionFunApp: r`OptionFunApp(Sack, Some(5)) = Some(1) /\ OptionFunApp(Sack, None) = None`,
    OptionToSeq: r`OptionToSeq(Some(4)) = MkSeq(1, LAMBDA i : 4) /\ OptionToSeq(None) = <<>>`,
    OptionToSet: r`OptionToSet(Some(4)) = {4} /\ OptionToSet(None) = {}`,
    OptionGuess: r`OptionGuess({4}) = Some(4) /\ OptionGuess({}) = None`,
    OptionPartialFun: 'OptionPartialFun(Sack, {5, 6}) = (2 :> Some(2) @@ 5 :> None @@ 6 :> None)',
  },
  Quorum: { QuorumSystem: 'QuorumSystem({1, 2}) = {{{1, 2}}, {{1}, {1, 2}}, {{2}, {1, 2}}}' },
  Statistics: {
    // The statistics are 3.6 and 4.9; the critical value for one degree of freedom at 5% is 3.841.
    ChiSquare:
      'ChiSquare(<<1, 1>>, <<26, 14>>, "0.05") /\\ ~ChiSquare(<<1, 1>>, <<27, 13>>, "0.05")',
  },
  SVG: {
    SVGElem: 'SVGElem("a", Red, <<>>, "t") = Shape("a", <<>>, "t")',
    Line: 'Line(1, 2, 3, 4, Red) = Shape("line", [x1 |-> "1", y1 |-> "2", x2 |-> "3", y2 |-> "4"], "")',
    Circle: 'Circle(1, 2, 3, Red) = Shape("circle", [cx |-> "1", cy |-> "2", r |-> "3"], "")',
    Rect: 'Rect(1, 2, 3, 4, Red) = Shape("rect", [x |-> "1", y |-> "2", width |-> "3", height |-> "4"], "")',
    Text: 'Text(1, 2, "t", Red) = Shape("text", [x |-> "1", y |-> "2"], "t")',
    Image:
      'Image(1, 2, 3, 4, "a.png", Red).attrs = ("xlink:href" :> "a.png") @@ Rect(1, 2, 3, 4, Red).attrs',
    Group: 'Group(<<>>, Red) = Shape("g", <<>>, "")',
    Svg: 'Svg(<<>>, Red) = Shape("svg", <<>>, "")',
    SVGDoc:
      'LET d == SVGDoc(7, 1, 2, 3, 4, Red) IN d.attrs.viewBox = "1 2 3 4" /\\ d.children = <<7>>',
    SVGElemToString: `SVGElemToString(SVGElem("g", [font_size |-> "9"], <<Group(<<>>, <<>>)>>, "<<1>>")) = "<g font-size='9'>&lt;&lt;1&gt;&gt;<g></g></g>"`,
    NodeOfRingNetwork: 'NodeOfRingNetwork(50, 50, 10, 1, 8) = [x |-> 57, y |-> 57]',
    PointOnLine: 'PointOnLine([x |-> 0, y |-> 0], [x |-> 5, y |-> -5], 2) = [x |-> 2, y |-> -2]',
    SVGSerialize:
      'SVGSerialize(Group(<<>>, <<>>), "f", 7).exitValue = 0 /\\ Contents("f007.svg") = "<g></g>"',
  },
  TLCExt: {
    AssertEq: 'AssertEq(1, 1) /\\ ~AssertEq(1, 2)',
    TLCModelValue: 'ToString(TLCModelValue("fresh")) = "fresh"',
    TLCCache: 'TLCCache(4, {}) = 4',
    TLCNoOp: 'TLCNoOp(4) = 4',
    ToTrace: 'ToTrace([state |-> {<<2, "b">>, <<1, "a">>}]) = <<"a", "b">>',
    PickSuccessor: 'PickSuccessor(TRUE)',
    TLCDefer: 'TLCDefer(Head(<<>>))',
    TLCGetOrDefault: 'TLCGetOrDefault(1, 4) = 4 /\\ TLCSet(1, 5) /\\ TLCGetOrDefault(1, 4) = 5',
    TLCGetAndSet: 'TLCGetAndSet(1, +, 2, 4) = 4 /\\ TLCGet(1) = 6',
  },
  Toolbox: { _TEPosition: '_TEPosition = TLCGet("level")' },
  UndirectedGraphs: {
    IsUndirectedGraph:
      'IsUndirectedGraph(Chain) /\\ ~IsUndirectedGraph([Chain EXCEPT !.node = {1}])',
    IsLoopFreeUndirectedGraph:
      'IsLoopFreeUndirectedGraph(Chain) /\\ ~IsLoopFreeUndirectedGraph(Loop)',
    UndirectedSubgraph: 'Cardinality(UndirectedSubgraph(Loop)) = 3',
    Path: r`<<1, 2, 1>> \in Path(Chain) /\ <<1, 3>> \notin Path(Chain)`,
    SimplePath: 'Cardinality(SimplePath(Chain)) = 10',
    AreConnectedIn:
      'AreConnectedIn(3, 1, Chain) /\\ ~AreConnectedIn(1, 4, Chain) /\\ ~AreConnectedIn(9, 9, Chain)',
    ConnectedComponents: 'ConnectedComponents(Chain) = {{1, 2, 3}, {4}}',
    IsStronglyConnected: 'IsStronglyConnected(Loop) /\\ ~IsStronglyConnected(Chain)',
    UndirectedGraphs: 'Cardinality(UndirectedGraphs({1, 2})) = 8',
  },
  Variants: {
    Variant: 'Variant("A", 1) # Variant("B", 1)',
    UNIT: 'UNIT = "U_OF_UNIT"',
    VariantTag: 'VariantTag(Variant("A", 1)) = "A"',
    VariantFilter: 'VariantFilter("A", {Variant("A", 1), Variant("B", 2)}) = {1}',
    VariantGetUnsafe: 'VariantGetUnsafe("A", Variant("A", 1)) = 1',
    VariantGetOrElse: 'VariantGetOrElse("B", Variant("A", 1), 5) = 5',
    VariantMatch: 'VariantMatch("A", Variant("A", 1), LAMBDA x : x + 1, LAMBDA v : 0) = 2',
  },
};

export const refusedOperators: Readonly<Record<string, string>> = {
  Apalache: 'Gen',
  GraphViz: 'DotDiGraph',
  IOUtils: 'IOSerialize IODeserialize IOExec IOEnvExec IOExecTemplate IOEnvExecTemplate',
  ShiViz: 'Host Clock',
  SVG: 'NodesOfDirectedMultiGraph',
  TLCExt: 'AssertError Trace CounterExample TLCFP TLCEvalDefinition',
  Toolbox: '_TETrace',
};
