import type { Box, JobLayout } from './layout.ts'

/** The name of a column, and the place that it takes. */
export interface Title extends Box {
  readonly name: string
}

/** Size of the letters, in pixels. */
export function titleSize({ zoom, letters }: Pick<JobLayout, 'zoom' | 'letters'>): number {
  return Math.max(13.5, 15 * zoom * (zoom > 1 ? 0.9 : 1), letters.text)
}

/** The names of the columns: the phases of a job, in order. While the input is written, its copies stand for the maps. */
export function titlesOf(layout: JobLayout, combiner: boolean, isWriting: boolean): Title[] {
  const { columns, titleY, zoom, scale, part, withPairs } = layout
  const letter = titleSize(layout)
  const partitionEnd = columns.partition.x + columns.partition.width
  const combined = combiner && columns.partition.width > 136 * zoom
  const copies = [['replicas', columns.map.x]] as const
  const phases = [
    ['map', columns.map.x],
    [withPairs && combiner ? 'combine' : combined ? 'combine, partition' : 'partition', columns.partition.x],
    ['shuffle', (partitionEnd + columns.reduce.x) / 2 - letter * 1.7],
  ] as const
  const results = [
    [withPairs ? 'reduce' : 'sort, reduce', columns.reduce.x],
    ['output', columns.output.x],
  ] as const
  // Where HDFS runs alone nothing is reduced.
  const hasJob = layout.reduceRows.length > 0
  const piece = hasJob ? 'split' : 'block'
  const titles: readonly (readonly [string, number])[] = layout.inLines
    ? [[part === 'shuffle' ? 'reduce' : (part ?? 'map'), layout.margin]]
    : scale === 'tiles'
      ? [
          ['map', columns.split.x],
          ['reduce', columns.reduce.x],
        ]
      : [
          [
            withPairs && hasJob ? 'input splits' : part === undefined ? `HDFS ${piece}` : piece,
            columns.split.x,
          ],
          ...(isWriting || !hasJob ? copies : phases),
          ...(hasJob ? results : []),
        ]
  return titles.map(([name, x]) => ({
    name: name.charAt(0).toUpperCase() + name.slice(1),
    x,
    y: titleY - letter * 0.75,
    width: name.length * letter * 0.52,
    height: letter,
  }))
}
