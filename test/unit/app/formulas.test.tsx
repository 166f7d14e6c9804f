import { describe, expect, test } from 'vitest'
import {
  changeOutsideFormulas,
  restoreFormulas,
  splitBoldPhrases,
  splitFormulas,
} from '../../../src/narration/story/formulaMarkup.ts'
import { parseKeyStepHeadline, shortenKeyStepHeadline } from '../../../src/narration/story/keyStepClaims.ts'
import { typesetFormula } from '../../../src/ui/formula/typesetter.ts'

const markFormulas = (text: string) =>
  splitFormulas(text)
    .map((part) => (typeof part === 'string' ? part : `<${part.tex}>`))
    .join('')

describe('finding formulas', () => {
  test.each(['$5 and $10', '$5,$10', 'from $5-$10', '$ x$', '$x $', '$a\nb$', '$$', 'US$'])(
    '%j is plain text',
    (text) => {
      expect(splitFormulas(text)).toEqual([text])
    },
  )

  test.each([
    ['$W + R > N$.', '<W + R > N>.'],
    ['$5 for $x$', '$5 for <x>'],
    ['\\$x\\$', '$x$'],
    ['$\\$5$', '<\\$5>'],
    ['$$x$$', '<\\displaystyle x>'],
  ])('%j is read as %j', (text, marked) => {
    expect(markFormulas(text)).toBe(marked)
  })
})

describe('markup around formulas', () => {
  test('a headline has highlights and nodes only outside its formulas', () => {
    const headline = parseKeyStepHeadline('[50] has $a *b* [50]$ and *$c * d$ keys*', [50])
    expect(restoreFormulas(headline)).toEqual([{ node: 50 }, ' has $a *b* [50]$ and ', { change: '$c * d$ keys' }])
  })

  test('a list item has bold phrases inside dollar signs only if formulas are off', () => {
    expect(splitBoldPhrases('$a *b* c$ *d*', true)).toEqual(['$a *b* c$ ', 'd', ''])
    expect(splitBoldPhrases('$a *b* c$', false)).toEqual(['$a ', 'b', ' c$'])
  })

  test('a shortened headline does not end inside a formula', () => {
    expect(changeOutsideFormulas('Map $f: A$: done', true, shortenKeyStepHeadline)).toBe('Map $f: A$')
  })
})

describe('typesetting', () => {
  test.each([
    ['\\lceil \\frac{N+1}{2} \\rceil', '⌈(N + 1)/2⌉'],
    ['\\log_2 N \\le -1', 'log_2 N ≤ −1'],
    ['\\hat{x}', 'x\u0302'],
  ])('%s reads as %s', (tex, text) => {
    expect(typesetFormula(tex)).toHaveProperty('dataset.formula', text)
  })

  test.each([
    '\\frac{1}{',
    '\\unknown',
    '\\def\\a#1{\\a{#1#1}}\\a x',
    '\\newcommand{\\a}{x}',
    '\\begin{alignedat}{999999999}a\\end{alignedat}',
    '\\href{https://example.org}{x}',
    '\\htmlStyle{color:red}{x}',
  ])('%s gets an error message', (tex) => {
    expect(typesetFormula(tex)).toBeTypeOf('string')
  })
})
