import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { LegalPairsTables } from '../../../../src/labs/quorum/worked/LegalPairsTables.tsx'
import { quorumSystemOf } from '../../../support/quorumSystem.ts'

test.each([
  ['both', 2, /is not legal, because W ≤ N\/2.*conflicting writes/],
  ['readWrite', 2, /is legal.*conflicting writes/],
  ['both', 3, /is legal\. Select/],
] as const)('with the rule %s, N = 5, W = %i and R = 4, the note names the verdict and any risk', (rule, w, note) => {
  const html = renderToStaticMarkup(LegalPairsTables({ system: quorumSystemOf(`n=5&w=${w}&r=4`), rule, onChoose() {} }))
  expect(/The selected pair[^<]*/.exec(html)[0]).toMatch(note)
})
