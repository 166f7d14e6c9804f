import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { readAddress, readPlace } from '../../../../src/labs/tiers/stacks/address.ts'
import { LAYERS, PARTS, partOf, type Stack } from '../../../../src/labs/tiers/stacks/parts.ts'
import { cellsOf } from '../../../../src/labs/tiers/stacks/plan.ts'
import { stopped, works } from '../../../../src/labs/tiers/stacks/relations.ts'
import { sentenceOf } from '../../../../src/labs/tiers/stacks/words.ts'

const layersOf = (stack: Stack) =>
  LAYERS.map((layer) =>
    PARTS.filter((part) => part.stack === stack && part.layer === layer)
      .map(({ name, isThirdParty }) => (isThirdParty ? `(${name})` : name))
      .sort()
      .join(', '),
  )

test('S2, slides 43 and 44: every part is in its layer, and third-party parts are marked', () => {
  expect(layersOf('hadoop')).toEqual(['Giraph, HadoopMR, Hive, Impala, Pig, Storm', 'Yarn', 'HDFS'])
  expect(layersOf('bdas')).toEqual([
    'GraphX, MLBase, MLlib, Sample Clean, Spark Core, Spark Streaming, SparkR, SparkSQL, Velox',
    '(Yarn), Mesos',
    '(Ceph), (HDFS), (S3), Succinct, Tachyon',
  ])
})

test('every part has a box, depends only on parts of its own stack, and links to an existing run', () => {
  for (const part of PARTS) {
    expect(cellsOf(part).wide, part.id).toBeGreaterThan(0)
    for (const id of part.needs?.flat() ?? []) expect(partOf(id)?.stack, id).toBe(part.stack)
    if (part.labLink) expect(existsSync(`public/scenarios/${part.labLink.path.split('/')[1]}.json`), part.id).toBe(true)
  }
})

test.each([
  ['part=mesos&without=mesos.mr', 0],
  ['part=mesos&without=mesos.bdas-yarn', 9],
  ['part=spark&without=mesos.bdas-yarn', 9],
  ['part=hive&without=hdfs', 5],
])('a part stops working when one of its dependencies has no alternative left: %s', (rest, count) => {
  const place = readPlace(rest)
  expect(stopped(place.without).filter(({ stack }) => stack === place.part.stack)).toHaveLength(count)
  expect(works(place.part, place.without)).toBe(false)
  expect(sentenceOf(place)).toMatchSnapshot()
})

test('unknown parts in the URL are reported as errors', () => {
  expect(readAddress('part=x&without=mr.y')).toMatchObject({ place: readPlace(''), faults: { length: 2 } })
})
