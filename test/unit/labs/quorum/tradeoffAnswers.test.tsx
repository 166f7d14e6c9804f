/** @module-tag slow */
import { range } from 'd3-array'
import type { ReactElement } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { listSpreadQuorumSizes } from '../../../../src/labs/quorum/actions/scenarioEdits.ts'
import { quorumCalculatorUrlCodec } from '../../../../src/labs/quorum/pages/explore/exploreSettings.ts'
import { QuorumMetricMap } from '../../../../src/labs/quorum/panes/QuorumMetricMap.tsx'
import { QuorumTradeoffQuestions } from '../../../../src/labs/quorum/sliders/TradeoffQuestions.tsx'
import { computeQuorumTradeoffs } from '../../../../src/labs/quorum/sliders/tradeoffs.ts'

const upTo = (count: number) => range(1, count + 1)
const sizeOf = (set: number) => set.toString(2).replaceAll('0', '').length

/** Answers the questions without formulas, by trying every set of replicas. A set is a bit mask. */
function enumerate(n: number, w: number, r: number) {
  const sets = range(2 ** n)
  const everyone = 2 ** n - 1
  const [writes, reads] = [w, r].map((size) => sets.filter((set) => sizeOf(set) === size))
  const hasQuorum = (quorums: number[], available: number) => quorums.some((quorum) => (quorum & ~available) === 0)
  const stalePairs = writes.flatMap((write) => reads.filter((read) => (write & read) === 0)).length
  const toleratedFailures = (quorums: number[]) =>
    Math.min(...sets.filter((down) => !hasQuorum(quorums, everyone ^ down)).map(sizeOf)) - 1
  const awaitedReply = (quorums: number[]) => upTo(n).find((replies) => hasQuorum(quorums, 2 ** replies - 1))
  return {
    staleChance: stalePairs / (writes.length * reads.length),
    readQuorums: { all: reads.length, stale: stalePairs / writes.length },
    toleratedFailures: { write: toleratedFailures(writes), read: toleratedFailures(reads) },
    awaitedReply: { write: awaitedReply(writes), read: awaitedReply(reads) },
    canBothSidesWrite: sets.some((side) => hasQuorum(writes, side) && hasQuorum(writes, everyone ^ side)),
  }
}

function draw(element: ReactElement): HTMLElement {
  const container = document.createElement('div')
  container.innerHTML = renderToStaticMarkup(element)
  return container
}

const settingsOf = (n: number, w: number, r: number) => ({ ...quorumCalculatorUrlCodec.defaults, n, w, r })
const drawMap = (n: number, w: number, r: number) =>
  draw(<QuorumMetricMap settings={settingsOf(n, w, r)} marksMinorityWrites onChoose={() => {}} />)
const percentIn = (text: string) => Number(/(\d+)%/.exec(text)[1])

test.each(upTo(9))('for N = %i, the four answers and the map agree with an enumeration of all quorums', (n) => {
  const wholeMap = drawMap(n, 1, 1)
  expect(wholeMap.querySelectorAll('[data-sizes]')).toHaveLength(n * n)
  for (const w of upTo(n))
    for (const r of upTo(n)) {
      const expected = enumerate(n, w, r)
      const { staleChance, toleratedFailures, awaitedReply, canBothSidesWrite } = expected
      const settings = settingsOf(n, w, r)
      expect(computeQuorumTradeoffs(settings)).toEqual({
        ...expected,
        askedReplicas: { write: n, read: r },
        staleChance: expect.closeTo(staleChance, 12),
      })

      const questions = draw(<QuorumTradeoffQuestions system={settings} />)
      const answers = Array.from(questions.querySelectorAll('b'), ({ textContent }) => textContent)
      expect(answers.slice(1, -1).map((answer) => Number.parseInt(answer, 10))).toEqual([
        toleratedFailures.write,
        toleratedFailures.read,
        awaitedReply.write,
        awaitedReply.read,
      ])
      expect([answers[0], answers.at(-1)]).toEqual(
        [staleChance > 0, canBothSidesWrite].map((is) => (is ? 'Yes' : 'No')),
      )

      const cell = wholeMap.querySelector(`[data-sizes="${w} ${r}"]`)
      const label = cell.getAttribute('aria-label')
      const chosenCell = drawMap(n, w, r).querySelector('[aria-selected="true"]')
      const percent = Math.round(100 * staleChance)
      expect([questions.textContent, label, chosenCell.textContent].map(percentIn)).toEqual([percent, percent, percent])
      expect(!label.endsWith('%')).toBe(canBothSidesWrite)
      if (w + r > 2) expect(cell.textContent).toBe(staleChance === 0 ? '✓' : n <= 7 ? `${percent}%` : '')
    }
})

test('for N = 5 and W = R = 2, the chance of a stale read is 30%', () => {
  expect(draw(<QuorumTradeoffQuestions system={settingsOf(5, 2, 2)} />).textContent).toContain('30%')
  expect(drawMap(5, 3, 3).querySelector('[data-sizes="2 2"]').textContent).toBe('30%')
})

test('for N = 5 and W = R = 2, a write waits for 2 of 5 replies, and a read for both of its replies', () => {
  const rows = draw(<QuorumTradeoffQuestions system={settingsOf(5, 2, 2)} />).querySelectorAll(
    '[data-tradeoff=wait] > div',
  )
  expect(Array.from(rows, (row) => [row.textContent, row.querySelectorAll('circle').length])).toEqual([
    ['2nd of 5 for a write', 5],
    ['2nd of 2 for a read', 2],
  ])
})

test('the sizes of a large map ascend, and include the chosen size', () => {
  for (const n of range(11, 101))
    for (const chosen of upTo(n)) {
      const sizes = listSpreadQuorumSizes(chosen, n, 7)
      expect(sizes.includes(chosen) && sizes.every((size, i) => size > (sizes[i - 1] ?? 0) && size <= n)).toBe(true)
    }
})
