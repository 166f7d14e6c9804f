import type { CombinedSystemsConfig } from '../../protocols/stack/config.ts'
import { SvgGroupWithHiddenText } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { StackMachineColumns } from './components/StackMachineColumns.tsx'
import { layOutCombinedSystems } from './layout/stackLayout.ts'
import { buildCombinedSystemsViewModel } from './model/stackViewModel.ts'

const HEIGHT = 190

export default {
  lab: 'stack',
  Drawing({ frame, config, width, height }) {
    const model = buildCombinedSystemsViewModel(frame, config)
    const zoom = height / HEIGHT
    const { left } = layOutCombinedSystems(model.config, width / zoom, HEIGHT)
    return (
      <g transform={`scale(${zoom}) translate(${-left} 0)`}>
        <SvgGroupWithHiddenText>
          <StackMachineColumns
            picture={model}
            plan={layOutCombinedSystems(model.config, width / zoom + left, HEIGHT)}
            extent={{ tasks: 2, blocks: 3 }}
          />
        </SvgGroupWithHiddenText>
      </g>
    )
  },
} satisfies LabThumbnail<unknown, CombinedSystemsConfig>
