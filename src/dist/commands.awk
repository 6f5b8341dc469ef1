# Prints the launcher's table of commands for another reader. HelpTable.java has its format.
#   -v as=words   for completion, a line for each command: NAME:WORD,WORD, a tab, and its first
#                 sentence. A word is a flag, a keyword, N for the id of a replica, or FILE
#   -v as=man     the part of a manual page, with the headings COMMANDS and ENVIRONMENT
function quote(text) {
  gsub(/\\/, "\\e", text)
  gsub(/-/, "\\-", text)
  return text ~ /^[.']/ ? "\\&" text : text
}

function words(synopsis, all, count, word, i) {
  if (synopsis ~ /FILE|DIR|BACKUP|SOURCE/) all = "FILE,"
  count = split(synopsis, word, /[^A-Za-z-]+/)
  for (i = 2; i <= count; i++)
    if (word[i] ~ /^[-a-z]/ || (word[i] == "N" && word[i - 1] !~ /^--/)) all = all word[i] ","
  return word[1] ":" all
}

function finish() {
  if (name != "" && as == "man") {
    printf ".TP\n.B %s\n%s\n", quote(name), quote(text)
  } else if (name != "" && section == "COMMANDS") {
    sub(/\.( .*)?$/, "", text)
    printf "%s\t%s\n", words(name), text
  }
  name = text = ""
}

function begin(heading) {
  finish()
  section = heading
  if (as == "man") print ".SH " heading
}

/^----/ { begin("COMMANDS"); next }
/^environment$/ { begin("ENVIRONMENT"); next }
section == "" || $0 == "" { next }
/^[a-z]/ { finish(); name = $0; next }
section == "COMMANDS" && /^    / { name = name substr($0, 4); next }
section == "ENVIRONMENT" && /^  [^ ]/ {
  finish()
  name = substr($0, 3)
  sub(/  .*/, "", name)
  $0 = substr($0, 3 + length(name))
}
{ sub(/^ +/, ""); text = text (text == "" ? "" : " ") $0 }
END { finish() }
