import { expect, test } from 'vitest'
import { layOutWebTiers } from '../../../../src/labs/tiers/layout/tiersLayout.ts'
import { buildWebTiersViewModel } from '../../../../src/labs/tiers/model/tiersViewModel.ts'
import { changeLesson } from '../../../support/changedRuns.ts'

test('the wait for a hedged shard ends with its first reply, and the other request is unused', () => {
  const { end, scenario } = changeLesson('tiers-hedged', { config: { hedge_ms: 10 } }).run
  const ofShard = buildWebTiersViewModel(end, scenario.config).waits.filter(({ shard }) => shard === 8)
  expect(ofShard.map(({ target, to_ms, outcome }) => [target, Math.round(to_ms), outcome])).toEqual([
    ['8a', 14, 'answered'],
    ['8b', 14, 'unused'],
  ])
})

test('an update uses the reply of every replica', () => {
  const { recording, scenario } = changeLesson('tiers-update').run
  const { returnedStep } = recording.operationRecords.find(({ operation }) => operation.description.do === 'update')
  const { waits } = buildWebTiersViewModel(recording.frame(returnedStep), scenario.config)
  expect(waits.length).toBeGreaterThan(1)
  expect(waits.filter(({ outcome }) => outcome !== 'answered')).toEqual([])
})

test('a replica that shows its name is taller than the text', () => {
  const { hasRowLabels, nodeBoxes } = layOutWebTiers({ shards: 8, replicas: 2 } as never, 366, 240)
  expect([hasRowLabels, nodeBoxes.get('8b').height]).toEqual([true, 15])
})
