import type {
  BigDataComponent,
  BigDataLayer,
  BigDataStack,
} from '../../../../page-models/tiers/software-stacks/stackComponents.ts'

/**
 * The layout of the components in each layer, written like CSS `grid-template-areas`. Each string is one row of
 * component ids. A component whose id is repeated spans several cells.
 */
const GRID_AREAS: Readonly<Record<BigDataStack, Readonly<Record<BigDataLayer, readonly string[]>>>> = {
  generic: { processing: ['processing'], resources: ['resources'], storage: ['storage'] },
  hadoop: {
    processing: ['hive pig storm impala giraph', 'hive pig storm impala giraph', 'mr mr storm impala giraph'],
    resources: ['yarn'],
    storage: ['hdfs'],
  },
  bdas: {
    processing: [
      'streaming clean r graphx mlbase velox',
      'streaming sql r graphx mllib velox',
      'spark spark spark spark spark spark',
    ],
    resources: ['mesos bdas-yarn'],
    storage: ['succinct succinct succinct bdas-hdfs s3 ceph', 'tachyon tachyon tachyon bdas-hdfs s3 ceph'],
  },
}

/** The grid cells that a component covers, and the size of its layer's grid. */
export type SoftwareComponentGridArea = Readonly<
  Record<'row' | 'column' | 'high' | 'wide' | 'rows' | 'columns', number>
>

export function findSoftwareComponentGridArea({ id, stack, layer }: BigDataComponent): SoftwareComponentGridArea {
  const rows = GRID_AREAS[stack][layer].map((line) => line.split(' '))
  const own = rows.filter((line) => line.includes(id))
  const first = own[0] ?? []
  return {
    row: rows.indexOf(first),
    column: first.indexOf(id),
    high: own.length,
    wide: first.filter((item) => item === id).length,
    rows: rows.length,
    columns: first.length,
  }
}
