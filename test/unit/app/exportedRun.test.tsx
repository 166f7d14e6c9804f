import { expect, test } from 'vitest'
import { createStandaloneHtml, readStandaloneRun } from '../../../src/app/standalone/standaloneRun.ts'
import type { Scenario } from '../../../src/engine/scenario/scenario.ts'

const PLAYER = '<title>Clusterscope</title><noscript></noscript><p>after</p>'

test('user text is escaped in the exported page of a run', () => {
  const title = '</title></script><!--<script>alert(1)</script> $& \u2028\u2029 &lt;'
  const scenario = { lab: 'chord', title, basedOn: 'chord-new', files: { 'a.txt': title } }
  const page = createStandaloneHtml(PLAYER, scenario as unknown as Scenario, 7)
  document.documentElement.innerHTML = page
  expect(document.title).toBe(title)
  expect(document.querySelectorAll('script')).toHaveLength(1)
  expect(document.body.textContent).toContain('after')
  expect(readStandaloneRun()).toEqual({
    scenario: { lab: 'chord', title },
    files: { 'a.txt': title },
    step: 7,
    pace: 'events',
  })
})
