import type { StackConfig } from '../../protocols/stack/config.ts'
import { WithoutLabels } from '../../ui/ThumbnailParts.tsx'
import type { Thumbnail } from '../lab.ts'
import { planOf } from './drawing/plan.ts'
import { Columns } from './figure/Columns.tsx'
import { pictureOf } from './picture/picture.ts'

const HEIGHT = 190

export const thumbnail: Thumbnail = {
  lab: 'stack',
  Drawing({ frame, config, width, height }) {
    const picture = pictureOf(frame, config as StackConfig)
    const zoom = height / HEIGHT
    const { left } = planOf(picture.config, width / zoom, HEIGHT)
    return (
      <g transform={`scale(${zoom}) translate(${-left} 0)`}>
        <WithoutLabels>
          <Columns
            picture={picture}
            plan={planOf(picture.config, width / zoom + left, HEIGHT)}
            extent={{ tasks: 2, blocks: 3 }}
          />
        </WithoutLabels>
      </g>
    )
  },
}
