import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { loadLabsWithContents } from '../../../src/app/shell/labLoaders.ts'
import { CHORD_VARIANTS_PAGE_SCENARIOS } from '../../../src/labs/chord/pages/variants/presets.ts'
import { LABS } from '../../../src/labs/registry.ts'

/** Returns the title in a built-in scenario's file, which is also the title of the run's page. */
function titleInFile(name: string): string {
  const text = readFileSync(`public/scenarios/${name}.json`, 'utf8')
  return (JSON.parse(text) as { title: string }).title
}

const contents = await loadLabsWithContents(LABS)
const listed = contents.flatMap(({ scenarios }) => scenarios)

describe('a scenario has the same title everywhere', () => {
  test.each(listed)('the picker uses the title in the file of $name', ({ name, title }) => {
    expect(title).toBe(titleInFile(name))
  })

  test.each([...CHORD_VARIANTS_PAGE_SCENARIOS])(
    'the variants page uses the title in the file of $name',
    ({ name, title }) => {
      expect(title).toBe(titleInFile(name))
    },
  )

  test('each lab’s first scenario is in its list', () => {
    for (const { firstScenario } of LABS) expect(listed.map(({ name }) => name)).toContain(firstScenario)
  })

  test('no two scenarios of a lab have the same title', () => {
    for (const { scenarios } of contents)
      expect(new Set(scenarios.map(({ title }) => title)).size).toBe(scenarios.length)
  })
})
