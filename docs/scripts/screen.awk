# Draws a terminal's screen as SVG, for light and dark pages. The input is the output of
# "tmux capture-pane -e -p". The script reads UTF-8 as bytes, so that every awk does the same.
# usage: LC_ALL=C awk -v columns=N -v title=TEXT -f screen.awk

BEGIN {
  CELL = 8.4; ROW = 18; MARGIN = 14
  # The blocks of a chart become rectangles, because fonts leave gaps between them.
  split("▁ ▂ ▃ ▄ ▅ ▆ ▇ █", blocks, " ")
  for (i = 1; i <= 8; i++) eighths[blocks[i]] = i
}

{
  column = 0
  for (rest = $0; rest != ""; rest = substr(rest, RLENGTH + 1)) {
    if (match(rest, /^\033\[[0-9;]*m/)) {
      select(substr(rest, 3, RLENGTH - 3))
    } else if (match(rest, /^ +/)) {
      column += RLENGTH
    } else if (match(rest, /^[!-~]+( [!-~]+)*/)) {
      text(substr(rest, 1, RLENGTH), RLENGTH)
    } else {
      match(rest, /^.[\200-\277]*/)
      symbol(substr(rest, 1, RLENGTH))
    }
  }
}

# Applies the parameters of one SGR sequence (ECMA-48, 8.3.117).
function select(parameters,    codes, count, i, code) {
  count = split(parameters == "" ? "0" : parameters, codes, ";")
  for (i = 1; i <= count; i++) {
    code = codes[i] + 0
    if (code == 0 || code == 22 || code == 27) weight = ""
    if (code == 0 || code == 39) colour = ""
    if (code == 1 || code == 7) weight = "strong"
    if (code == 2) weight = "t-faint"
    if (code == 31) colour = "t-bad"
    if (code == 32) colour = "t-good"
  }
}

function style() {
  return colour != "" ? colour : weight != "" ? weight : "plain"
}

function escaped(words) {
  gsub(/&/, "\\&amp;", words)
  gsub(/</, "\\&lt;", words)
  gsub(/>/, "\\&gt;", words)
  return words
}

# The length keeps the columns aligned in any font.
function text(words, cells) {
  body = body sprintf("<text class=\"%s\" x=\"%.1f\" y=\"%d\" textLength=\"%.1f\">%s</text>\n",
    style(), MARGIN + column * CELL, MARGIN + NR * ROW - 5, cells * CELL, escaped(words))
  column += cells
}

function symbol(character,    height) {
  if (!(character in eighths)) {
    text(character, 1)
    return
  }
  height = eighths[character] * (ROW - 2) / 8
  body = body sprintf("<rect class=\"%s\" x=\"%.1f\" y=\"%d\" width=\"%.1f\" height=\"%d\"/>\n",
    style(), MARGIN + column++ * CELL, MARGIN + NR * ROW - 2 - height, CELL - 1, height)
}

END {
  width = int(columns * CELL) + 2 * MARGIN
  height = NR * ROW + 2 * MARGIN
  printf "<svg xmlns=\"http://www.w3.org/2000/svg\" role=\"img\" width=\"%d\" height=\"%d\"",
    width, height
  printf " viewBox=\"0 0 %d %d\">\n<title>%s</title>\n<style>\n", width, height, escaped(title)
  print "text { font: 14px \"DejaVu Sans Mono\", Menlo, Consolas, monospace; fill: #1f2328 }"
  print ".strong { font-weight: bold }"
  print ".paper { fill: #f6f8fa; stroke: #d0d7de }"
  print ".t-faint { fill: #59636e }\n.t-good { fill: #17742f }\n.t-bad { fill: #c01c28 }"
  print "@media (prefers-color-scheme: dark) {"
  print "text { fill: #e6edf3 }"
  print ".paper { fill: #161b22; stroke: #3d444d }"
  print ".t-faint { fill: #9ba5b0 }\n.t-good { fill: #56d364 }\n.t-bad { fill: #ff7b72 }"
  print "}\n</style>"
  printf "<rect class=\"paper\" x=\"0.5\" y=\"0.5\" width=\"%d\" height=\"%d\" rx=\"6\"/>\n",
    width - 1, height - 1
  printf "%s</svg>\n", body
}
