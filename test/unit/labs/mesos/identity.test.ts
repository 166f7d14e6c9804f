import { expect, test } from 'vitest'
import type { World } from '../../../../src/engine/kernel/world.ts'
import { getActiveFrameworkStyles, getFrameworkFill } from '../../../../src/labs/mesos/model/frameworkStyle.ts'
import type { MesosNodeState } from '../../../../src/protocols/mesos/state.ts'
import { publicScenarioNames } from '../../../support/scenarios.ts'
import { mesosScenario } from '../../protocols/mesos/support.ts'
import { publicRun, recordedMesos } from './support.ts'

/** Returns the fill of each framework in a frame, by name. */
function fills(run: ReturnType<typeof recordedMesos>, cursor: number) {
  const identities = getActiveFrameworkStyles(run.frame(cursor) as World<MesosNodeState>)
  return new Map([...identities.values()].map((identity) => [identity.name, getFrameworkFill(identity)]))
}

test('a framework looks the same in every built-in scenario', { tags: ['slow'] }, () => {
  const known = new Map<string, string>()
  for (const scenario of publicScenarioNames.filter((name) => name.startsWith('mesos-'))) {
    const run = publicRun(scenario)
    for (const [name, fill] of fills(run, run.length)) {
      expect(fill, `${name} in ${scenario}`).toBe(known.get(name) ?? fill)
      known.set(name, fill)
    }
  }
  expect(known.get('Hadoop')).toBe('var(--cat-3)')
  expect(known.get('MPI')).toBe('url(#stripes-cat-2)')
})

test.each([
  ['numbered', Array.from({ length: 12 }, (_, i) => `F${i + 1}`)],
  ['single letters', 'A B C D E F G H I J K L'.split(' ')],
  [
    'names of real frameworks',
    'Hadoop MPI Spark Marathon Chronos Storm Aurora Kafka Cassandra Jenkins Torque Flink'.split(' '),
  ],
])('no two of 12 frameworks look alike: %s', (_, names) => {
  const run = recordedMesos(mesosScenario({ frameworks: names.map((name) => ({ name })) }))
  expect(new Set(fills(run, 0).values()).size).toBe(12)
})

test('frameworks that leave or join do not change the fills of the others', () => {
  // By default, Flink would get the same fill as MPI, and P the same as A.
  const run = recordedMesos(
    mesosScenario({ frameworks: [{ name: 'MPI' }, { name: 'Flink' }, { name: 'A' }] }, [
      { do: 'removeFramework', framework: 'MPI', at_ms: 1000 },
      { do: 'addFramework', framework: { name: 'P' }, at_ms: 2000 },
    ]),
  )
  const [before, after] = [fills(run, 0), fills(run, run.length)]
  expect([...after.keys()]).toEqual(['Flink', 'A', 'P'])
  expect(new Set([...before.values(), after.get('P')]).size).toBe(4)
  for (const name of ['Flink', 'A']) expect(after.get(name)).toBe(before.get(name))
})
