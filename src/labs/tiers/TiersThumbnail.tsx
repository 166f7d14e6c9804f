import type { TiersConfig } from '../../protocols/tiers/config.ts'
import type { TiersNodeState } from '../../protocols/tiers/messages.ts'
import { SvgGroupWithHiddenText, ThumbnailMessages } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { ReplyTimeBars } from './components/ReplyTimeBars.tsx'
import { TiersNodes } from './components/TiersNodes.tsx'
import { layOutTiersMessages } from './layout/messages.ts'
import { layOutTiers } from './layout/tiersLayout.ts'
import { buildTiersViewModel } from './model/tiersViewModel.ts'

const HEIGHT = 215

export default {
  lab: 'tiers',
  Drawing({ frame, config, width, height }) {
    const zoom = height / HEIGHT
    const model = buildTiersViewModel(frame, config)
    const layout = layOutTiers(config, width / zoom, HEIGHT)
    const perMs = (layout.width - layout.x.waits - 20) / Math.max(60, model.elapsed_ms)
    return (
      <g transform={`scale(${zoom})`}>
        <SvgGroupWithHiddenText>
          <TiersNodes picture={model} plan={layout} />
          <ReplyTimeBars picture={model} plan={layout} xOf={(ms) => layout.x.waits + ms * perMs} />
        </SvgGroupWithHiddenText>
        <ThumbnailMessages messages={layOutTiersMessages(model, layout)} />
      </g>
    )
  },
} satisfies LabThumbnail<TiersNodeState, TiersConfig>
