import { expect, test } from 'vitest'
import { UserCodeError } from '../../../src/engine/scenario/userCodeError.ts'
import { explainErrorCausedByPasting } from '../../../src/sandbox/pastedCode.ts'

const syntaxError = new UserCodeError('SyntaxError: unexpected token.', { line: 2, column: 3 })
const explain = (line) => explainErrorCausedByPasting(`// A comment\n${line}`, syntaxError)

test.each([
  ['nodes: [‘A’, ‘B’],', /curly quotes/],
  ['emit(“word”, 1)', /curly quotes/],
  ['n = n – 1', /long dash/],
  ['const\u200B a = 1', /invisible/],
  ['(x) =&gt; x', /HTML/],
  ['init: (id: string) => ({ id }),', /TypeScript/],
  ['onMessage(state, message: Message) {', /TypeScript/],
  ['const log: number[] = []', /TypeScript/],
  ['interface State {', /TypeScript/],
  ['export default defineProtocol<State>({', /TypeScript/],
  ['init: () => ({ log: [] as number[] }),', /TypeScript/],
  ['function size(list): number {', /TypeScript/],
])('names the cause of a syntax error in %s', (line, cause) => {
  expect(explain(line)).toMatchObject({ reason: expect.stringMatching(cause), line: 2, column: 3 })
})

test.each(["ctx.say('It’s late' +)", 'send({ type: ping, n: 1 )', 'x = (a ? b : c // the node’s – id', 'f(a, b'])(
  'does not guess a cause for %s',
  (line) => expect(explain(line)).toBe(syntaxError),
)

test('a Markdown fence explains any error', () => {
  const error = explainErrorCausedByPasting('\n```js\nmap()\n```', new UserCodeError('TypeError: not a function.'))
  expect(error).toMatchObject({ reason: expect.stringMatching(/Markdown/), line: 2 })
})
