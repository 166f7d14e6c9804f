import { readFileSync } from 'node:fs'
import type { Scenario } from '../../../src/engine/scenario/scenario.ts'
import type { Lab, LabContents, LabViews } from '../../../src/labs/lab.ts'
import { scenarioFormats } from '../../../src/narration/registry.ts'
import { useNotices } from '../../../src/store/notices.ts'
import type { LoadedRun } from '../../../src/store/session/openRun.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { parseScenario } from '../../support/parseScenario.ts'

const nothing = () => null

export const contents: LabContents = {
  scenarios: [
    { name: 'chord-join-50', title: 'join(50)' },
    { name: 'chord-lookup-37', title: 'Look up key 37' },
  ],
  pages: [],
  blankScenario: 'chord-new',
}

/** A lab with two built-in scenarios and empty views. */
export const testLab: Lab = {
  id: 'chord',
  title: 'Chord',
  firstScenario: 'chord-join-50',
  loadContents: () => Promise.resolve(contents),
  load: () => Promise.resolve(views),
}

const views: LabViews = {
  Stage: nothing,
  Parameters: nothing,
  panes: [],
  legend: [],
}

export function scenarioText(name: string): string {
  return readFileSync(`public/scenarios/${name}.json`, 'utf8')
}

export function scenarioOf(name: string): Scenario {
  const parsed = parseScenario(scenarioText(name), scenarioFormats)
  if (!parsed.ok) throw new Error(parsed.errors[0]?.text)
  return parsed.scenario
}

export function opened(): LoadedRun {
  const found = mainSession.getState().opened
  if (found === undefined) throw new Error('nothing is open')
  return found
}

export const noticeTitles = () => useNotices.getState().notices.map(({ title }) => title)

export function dismissAllNotices(): void {
  for (const { id } of useNotices.getState().notices) useNotices.getState().dismiss(id)
}
