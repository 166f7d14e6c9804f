import '../../support/loadApp.ts'
import { beforeEach, expect, test } from 'vitest'
import { findInkLocation, keepInkThroughRename } from '../../../src/app/ink/inkLocation.ts'
import { hashValue } from '../../../src/app/ink/screenNames.ts'
import { renameScenario } from '../../../src/app/routing/newScenario.ts'
import { toScenarioDocument } from '../../../src/engine/scenario/scenario.ts'
import { mainSession } from '../../../src/store/session/session.ts'
import { opened, scenarioOf } from './testLab.ts'

const scenario = scenarioOf('chord-join-50')
const open = (own = scenario) => mainSession.getState().open(own, { builtIn: undefined }, { cursor: 2 })
const rename = (title: string) => keepInkThroughRename(() => renameScenario(title))

beforeEach(() => localStorage.clear())

test('a renamed run keeps the ink that is stored under its first title, also when it is opened again', async () => {
  await open()
  const stored = { document: `run/${hashValue(toScenarioDocument(scenario))}`, screen: 'main/2' }
  expect(findInkLocation()).toEqual(stored)
  rename('Second')
  rename('Third')
  await open(opened().scenario)
  expect([opened().scenario.title, findInkLocation()]).toEqual(['Third', stored])
})

test('the ink of a branch stays when renaming makes it the main branch', async () => {
  await open()
  mainSession.getState().act({ do: 'crash', node: 8 })
  const before = findInkLocation()
  expect(opened().branch).toBe(1)
  rename('Second')
  expect([opened().branch, findInkLocation()]).toEqual([0, before])
})
