import { UserCodeError } from '../engine/scenario/userCodeError.ts'

const MARKDOWN_FENCE = /^\s*(```|~~~)/

/** Each pattern explains a syntax error in a line that matches it. */
const SYNTAX_ERROR_CAUSES: readonly (readonly [RegExp, string])[] = [
  [
    /[‘’“”„‚]/,
    `This line has curly quotes, which word processors and slides insert. Replace them with straight quotes (' or ").`,
  ],
  [/[–—−]/, 'This line has a long dash, which word processors and slides insert. Replace it with a minus sign (-).'],
  [/[\u200B\u2060\u00AD]/, 'This line has an invisible character, such as a zero-width space. Type the line again.'],
  [/&(gt|lt|amp|quot|#39);/, 'This line has an HTML entity. Replace it with its character, such as &gt; with >.'],
  [
    new RegExp(
      [
        /^\s*(export\s+)?(interface|enum|type)\s+\w+\s*(extends\b|[<={])|^\s*import\s+type\b/,
        /\b(const|let|var)\s+\w+\s*:|\(\s*(\w+\s*,\s*)*\w+\??\s*:\s*[\w{[]|[}\]]\s*:\s*[\w<>[\]]+\s*[,)].*(=>|\{)/,
        /\)\s*:\s*[\w<>[\]]+\s*(=>|\{)|\w<[\w\s,[\]]+>\(|\w!\.|^\s*(private|public|protected|readonly)\s+\w+\s*[:=(]/,
        /[\w)\]}]\s+(as|satisfies)\s+(const\b|string\b|number\b|any\b|[A-Z])/,
      ]
        .map(({ source }) => source)
        .join('|'),
    ),
    'This line looks like TypeScript, but the code must be JavaScript. Remove the types.',
  ],
]

/** Longer lines are shortened, so that a pasted data file cannot make the regular expressions slow. */
const MAX_LINE_LENGTH = 300

/**
 * Takes the error with which `source` failed to load. If pasting the code from a chat, a slide or a TypeScript file has
 * probably caused it, returns an error that names this cause. Otherwise returns the same error.
 */
export function explainErrorCausedByPasting(source: string, error: UserCodeError): UserCodeError {
  const lines = source.split('\n').map((line) => line.slice(0, MAX_LINE_LENGTH))
  // A pair of Markdown code fences (```) parses as JavaScript template strings. So look for fences after any kind of
  // error, not only after a syntax error.
  const fence = lines.findIndex((line) => MARKDOWN_FENCE.test(line))
  if (fence >= 0) {
    const reason = 'This line is a Markdown code fence. Delete both fences and the text outside them.'
    return new UserCodeError(reason, { line: fence + 1 })
  }
  if (!error.reason.startsWith('SyntaxError') || error.line === null) return error
  const line = (lines[error.line - 1] ?? '').replace(/'[^']*'|"[^"]*"|`[^`]*`/g, "''").replace(/\/\/.*/, '')
  const cause = SYNTAX_ERROR_CAUSES.find(([pattern]) => pattern.test(line))?.[1]
  return cause === undefined ? error : new UserCodeError(`${error.reason} ${cause}`, error)
}
