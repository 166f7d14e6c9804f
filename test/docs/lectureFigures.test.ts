import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const read = (path) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8')
const stops = [1, 2]
  .flatMap((n) => JSON.parse(read(`public/lectures/lecture-${n}.json`)).sections)
  .flatMap((section) => section.stops)
  .filter(({ optional }) => !optional)

test('docs/lectures.md names a default screen for each of the 47 figures', () => {
  const rows = [...read('docs/lectures.md').matchAll(/^\| ([A-Z]\d+) \|(.*)$/gm)]
  const isProjected = ([, figure, cells]) => {
    const screens = [...cells.matchAll(/“([^”]+)”, key step (\d+)/g)]
    const exists = ([, title, number]) =>
      stops.some((stop) => stop.title === title && stop.figures.includes(figure) && stop.beats.length >= Number(number))
    return screens.length > 0 && screens.every(exists)
  }
  expect(rows).toHaveLength(47)
  expect(rows.filter((row) => !isProjected(row)).map(([, figure]) => figure)).toEqual([])
})
