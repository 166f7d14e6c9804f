/** A command of a `sh` block that the docs test runs. */
export interface Command {
  /** Includes continuation lines and a here-document. */
  readonly text: string
  readonly expectedStatus: number
  /** Whether the command serves the app until it is stopped. */
  readonly isServer: boolean
}

const RUNNABLE = /^(?:(?:npx )?clusterscope|printf|echo|cat)(?:\s|$)/
const SERVER = /^(?:npx )?clusterscope(?:\s*$|\s+(?:#|page\b|--))/
const HELP = /\s--(?:help|version)\b/

/** Splits a block into commands. A command continues after `\` or `|`, inside quotes and in a here-document. */
function splitCommands(script: string): string[] {
  const lines = script.split('\n')
  const commands: string[] = []
  while (lines.length > 0) {
    let text = lines.shift() ?? ''
    while (lines.length > 0 && isUnfinished(text)) text += `\n${lines.shift()}`
    const delimiter = /<<-?\s*['"]?(\w+)/.exec(text)?.[1]
    if (delimiter !== undefined) text = [text, ...lines.splice(0, lines.indexOf(delimiter) + 1)].join('\n')
    commands.push(text.trim())
  }
  return commands
}

function isUnfinished(text: string): boolean {
  const unquoted = text.replace(/\\.|'[^']*'|"(?:\\.|[^"\\])*"|(?:^|\s)#.*/g, '_')
  return /['"]|[\\|]\s*$/.test(unquoted)
}

export function commandsOf(script: string): Command[] {
  return splitCommands(script)
    .filter((text) => RUNNABLE.test(text))
    .map((text) => ({
      text,
      expectedStatus: Number(/#.*\bexit status (\d+)/.exec(text)?.[1] ?? 0),
      isServer: SERVER.test(text) && !HELP.test(text),
    }))
}
