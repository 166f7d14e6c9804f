import { existsSync } from 'node:fs'
import { expect, test } from 'vitest'
import { findSoftwareComponentGridArea } from '../../../../src/labs/tiers/pages/software-stacks/componentGrid.ts'
import { formatSoftwareStacksHeadline } from '../../../../src/labs/tiers/pages/software-stacks/text.ts'
import {
  componentsBrokenByRemoval,
  isComponentWorking,
} from '../../../../src/page-models/tiers/software-stacks/dependencies.ts'
import {
  BIG_DATA_COMPONENTS,
  BIG_DATA_LAYERS,
  type BigDataStack,
  findBigDataComponent,
} from '../../../../src/page-models/tiers/software-stacks/stackComponents.ts'
import { softwareStacksUrlCodec } from '../../../../src/page-models/tiers/software-stacks/urlState.ts'

const layersOf = (stack: BigDataStack) =>
  BIG_DATA_LAYERS.map((layer) =>
    BIG_DATA_COMPONENTS.filter((part) => part.stack === stack && part.layer === layer)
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
  for (const part of BIG_DATA_COMPONENTS) {
    expect(findSoftwareComponentGridArea(part).wide, part.id).toBeGreaterThan(0)
    for (const id of part.needs?.flat() ?? []) expect(findBigDataComponent(id)?.stack, id).toBe(part.stack)
    if (part.labLink) expect(existsSync(`public/scenarios/${part.labLink.path.split('/')[1]}.json`), part.id).toBe(true)
  }
})

test.each([
  ['part=mesos&without=mesos.mr', 0],
  ['part=mesos&without=mesos.bdas-yarn', 9],
  ['part=spark&without=mesos.bdas-yarn', 9],
  ['part=hive&without=hdfs', 5],
])('a part stops working when one of its dependencies has no alternative left: %s', (rest, count) => {
  const place = softwareStacksUrlCodec.read(rest)
  expect(componentsBrokenByRemoval(place.without).filter(({ stack }) => stack === place.part.stack)).toHaveLength(count)
  expect(isComponentWorking(place.part, place.without)).toBe(false)
  expect(formatSoftwareStacksHeadline(place)).toMatchSnapshot()
})

test('unknown parts in the URL are reported as errors', () => {
  expect(softwareStacksUrlCodec.parse('part=x&without=mr.y')).toMatchObject({
    state: softwareStacksUrlCodec.read(''),
    errors: { length: 2 },
  })
})
