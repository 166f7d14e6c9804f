import { expect, test } from 'vitest'
import { lectures } from '../../../src/app/lecture/lectures.ts'
import { loadLabsWithContents } from '../../../src/app/shell/labLoaders.ts'
import { LABS } from '../../../src/labs/registry.ts'

/** The figure codes of the two lectures, as listed in docs/lectures.md. */
const rows = {
  'lecture-1': 'Q1 Q2 Q3 Q4 D1 D2 D3 D4 D5 C1 C2 C3 C4 C5 C6 C7 M1 M2 M3 M4 M5 M6 M7 M8 M9 M10 S1 S2'.split(' '),
  'lecture-2': 'K1 K2 K3 K4 K5 K6 K7 K8 R1 R2 R3 R4 R5 R6 R7 H1 H2 H3 H4'.split(' '),
}

test.each(lectures)(
  '$title covers every figure of its slides, and each stop links to an existing scenario or page',
  async ({ id, stops }) => {
    const shown = new Set(stops.flatMap((stop) => stop.rows))
    expect([...shown].sort()).toEqual([...rows[id as keyof typeof rows]].sort())
    const listed = await loadLabsWithContents(LABS)
    const missing = stops.flatMap(({ place }) => {
      const lab = listed.find((item) => item.id === place?.lab)
      const names = [...(lab?.scenarios ?? []).map(({ name }) => name), ...(lab?.pages ?? []).map((page) => page.id)]
      return place === undefined || names.includes(place.name) ? [] : [place.name]
    })
    expect(missing).toEqual([])
  },
)

test('the stops of a lecture are in slide order', () => {
  const numbers = lectures[0].stops.flatMap(({ slideRange }) => slideRange?.[0] ?? [])
  expect(numbers.length).toBeGreaterThan(25)
  expect(numbers).toEqual(numbers.toSorted((a, b) => a - b))
})
