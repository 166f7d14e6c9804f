import { describe, expect, test } from 'vitest'
import { createModelCheckQuery } from '../../../../src/engine/checker/createQuery.ts'
import { runModelCheck } from '../../../../src/engine/checker/runModelCheck.ts'
import { propertySuiteOf } from '../../../../src/engine/run/protocol.ts'
import { ScenarioRun } from '../../../../src/engine/run/run.ts'
import { simulate } from '../../../../src/engine/run/simulation.ts'
import { getLoadedProtocol } from '../../../../src/narration/registry.ts'
import { SLOPPY_PUT_DOCUMENT } from '../../../support/earlyTimeout.ts'
import { publicScenario, read } from '../../../support/scenarios.ts'

const queryOf = (scenario, property, bounds) =>
  createModelCheckQuery(getLoadedProtocol(scenario.lab), scenario, 0, { property, bounds })
const checkSloppyPut = (bounds) => runModelCheck(queryOf(read(SLOPPY_PUT_DOCUMENT), 'EveryPutOnWReplicas', bounds))

describe('a sloppy quorum without faults', () => {
  test('keeps the put on a replica if no timer fires early, which is the default', () => {
    expect(checkSloppyPut({})).toMatchObject({ outcome: 'holds', bounds: { timeouts: 0 } })
  })

  test('stores the put only on a fallback node after one early timeout', () => {
    const quorum = getLoadedProtocol('quorum')
    const { outcome, counterexample } = checkSloppyPut({ timeouts: 1 })
    expect(outcome).toBe('violated')
    const scenario = read(counterexample)
    expect(scenario.actions.map((action) => action.do)).toEqual(['put', 'fire', 'deliver', 'deliver'])
    expect(simulate(quorum, scenario).properties.EveryPutOnWReplicas).toBe('violated')
    const replay = new ScenarioRun(quorum, scenario)
    replay.toEnd(4)
    for (const replica of ['a', 'b']) expect(replay.kernel.messagesInFlight(replica)).toHaveLength(1)
  })

  test('is reported with the bound on early timeouts', () => {
    const { summary, bounds, rules } = checkSloppyPut({ timeouts: 1 })
    expect(bounds.timeouts).toBe(1)
    expect([summary, ...rules.filter((rule) => !checkSloppyPut({}).rules.includes(rule))]).toMatchInlineSnapshot(`
      [
        "EveryPutOnWReplicas is violated after 4 transitions. The exhaustive search found it. The search assumes no crashes, no lost or duplicated messages, at most 1 early timeout, no periodic timer events.",
        "At most one timer fires early, for example while the reply to a request is still in flight. Any other request times out only when its reply can no longer arrive.",
      ]
    `)
  })
})

test('the bound counts the early timeouts of all nodes together', () => {
  const puts = ['alice', 'bob'].map((client) => ({ do: 'put', client, key: 'x', value: client }))
  const scenario = read({ ...SLOPPY_PUT_DOCUMENT, config: { nodes: ['a'], n: 1, w: 1, r: 1 }, actions: puts })
  const mostFailedPuts = (timeouts) => {
    const query = queryOf(scenario, 'EveryPutOnWReplicas', { timeouts })
    let most = 0
    const checkProperty = ({ operations }) => {
      most = Math.max(most, operations.filter(({ result }) => result && result.status !== 'ok').length)
      return { holds: true }
    }
    runModelCheck({
      ...query,
      isPlain: true,
      protocol: { ...query.protocol, suite: { ...propertySuiteOf(query.protocol, query.scenario), checkProperty } },
    })
    return most
  }
  expect([0, 1, 2].map(mostFailedPuts)).toEqual([0, 1, 2])
})

test('early timeouts make Chord deliver single messages instead of running whole operations', () => {
  const join = publicScenario('chord-join-50')
  expect([0, 1].map((timeouts) => queryOf(join, 'Ideal', { timeouts }).settles)).toEqual([true, false])
})
