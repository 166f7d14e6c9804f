import type { StackConfig } from '../../protocols/stack/config.ts'
import { WithoutLabels } from '../../ui/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { layOutStack } from './drawing/plan.ts'
import { StackMachineColumns } from './figure/Columns.tsx'
import { buildStackViewModel } from './picture/picture.ts'

const HEIGHT = 190

export const thumbnail: LabThumbnail = {
  lab: 'stack',
  Drawing({ frame, config, width, height }) {
    const model = buildStackViewModel(frame, config as StackConfig)
    const zoom = height / HEIGHT
    const { left } = layOutStack(model.config, width / zoom, HEIGHT)
    return (
      <g transform={`scale(${zoom}) translate(${-left} 0)`}>
        <WithoutLabels>
          <StackMachineColumns
            picture={model}
            plan={layOutStack(model.config, width / zoom + left, HEIGHT)}
            extent={{ tasks: 2, blocks: 3 }}
          />
        </WithoutLabels>
      </g>
    )
  },
}
