import type { Recording } from '../../engine/record/recording.ts'
import { maxOverItems } from '../../engine/text/collections.ts'
import type { WebTiersConfig } from '../../protocols/tiers/config.ts'
import type { WebTiersNodeState } from '../../protocols/tiers/messages.ts'
import { getRequestLatency_ms } from '../../protocols/tiers/result.ts'
import { fitFigureIntoBox, getDefaultMargin } from '../../scene/graphics/figureSpace.ts'
import { memoizeLast } from '../../scene/memoizeLast.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { layOutWebTiersMessages } from './layout/messages.ts'
import { layOutWebTiers } from './layout/tiersLayout.ts'
import { buildWebTiersViewModel } from './model/tiersViewModel.ts'

export type WebTiersScene = ReturnType<typeof buildWebTiersScene>

/** The space after the longest bar for its label. */
const BAR_LABEL_WIDTH = 32

/** Returns the end of the time axis for the whole run, rounded up to a multiple of 120 ms. */
const findTimeAxisEnd = memoizeLast((recording: Recording, length: number) => {
  const { operations } = recording.frame(length)
  return 120 * Math.ceil(maxOverItems(operations, (item) => getRequestLatency_ms(item) ?? 0, 1) / 120)
})
const getModel = memoizeLast(buildWebTiersViewModel)
const getLayout = memoizeLast(layOutWebTiers)
const getMessages = memoizeLast(layOutWebTiersMessages)

/** Lays out both tiers, with the reply times of one request beside the shards. */
export function buildWebTiersScene(input: SceneInput<WebTiersNodeState, WebTiersConfig>) {
  const { frame, recording, config, box, textScale, chosen } = input
  const space = fitFigureIntoBox(input, {
    size: { width: 930, height: 500 },
    maxZoom: 1.3,
    // This width is enough for the full labels and the "Reads" column.
    compactSize: { width: 890, height: 300 },
    margins: { right: textScale * getDefaultMargin(box), top: 8 },
    minSize: { height: 170 },
  })
  const model = getModel(frame, config)
  const layout = getLayout(config, space.width, space.height)
  const span_ms = findTimeAxisEnd(recording, recording.length)
  const axisWidth = space.width - BAR_LABEL_WIDTH - layout.x.waits
  const xOf = (ms: number) => layout.x.waits + Math.min(1, ms / span_ms) * axisWidth
  return { space, model, layout, chosen, span_ms, xOf, messages: getMessages(model, layout) }
}
