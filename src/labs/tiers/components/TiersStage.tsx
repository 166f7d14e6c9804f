import { useEffect, useMemo, useRef } from 'react'
import { getTiersLatency } from '../../../protocols/tiers/result.ts'
import { useSession } from '../../../store/session/session.ts'
import { useView } from '../../../store/view.ts'
import { type ElementSize, useElementSize } from '../../../ui/hooks/useElementSize.ts'
import { useSelectedNode } from '../../../ui/hooks/useSelectedNode.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useLayerVisibility } from '../../../ui/stage/useLayerVisibility.ts'
import { TIERS_VIEW_LAYERS } from '../layers.ts'
import { layOutTiersMessages } from '../layout/messages.ts'
import { layOutTiers } from '../layout/tiersLayout.ts'
import { loadTestsForScenario } from '../load-test/loadTestConfigs.ts'
import { startLoadTests, stopLoadTests, useLoadTestSlot } from '../load-test/loadTestStore.ts'
import { buildTiersViewModel } from '../model/tiersViewModel.ts'
import { type OpenTiersRun, useTiersRun } from '../model/useTiersRun.ts'
import { tiersNodeActions } from '../nodeActions.ts'
import styles from './figure.module.css'
import { LoadTestDistribution } from './LatencyDistribution.tsx'
import { ReplyTimeBars } from './ReplyTimeBars.tsx'
import { ShardCaches } from './ShardCaches.tsx'
import { TiersActions } from './TiersActions.tsx'
import { TiersHeadings } from './TiersHeadings.tsx'
import { TiersNodes } from './TiersNodes.tsx'
import { TiersTables } from './TiersTables.tsx'

/** Draws the tiers with one request in progress, and the results of a load test with thousands of requests. */
export function TiersStage() {
  const run = useTiersRun()
  return run && <Stage {...run} />
}

/**
 * Returns the space that remains after the margins and the action bar, before zoom. At a zoom of 2.1, the smallest text
 * in presenter mode is 27 px.
 */
function availableSpaceOf(
  { width, height }: ElementSize,
  presenting: boolean,
): ElementSize & { zoom: number; left: number } {
  const zoom = Math.max(
    1,
    presenting ? Math.min(2.1, width / 520, height / 300) : Math.min(1.3, width / 930, height / 500),
  )
  const left = width < 560 ? 12 : width < 860 ? 20 : 32
  const below = presenting || width < 560 ? 6 : 72
  return {
    zoom,
    left,
    width: (width - (presenting ? 3 : 2) * left) / zoom,
    height: Math.max(170, (height - below - TOP) / zoom),
  }
}

const TOP = 8
/** The space after the longest bar for its label. */
const BAR_LABEL_WIDTH = 32

/** Returns the end of the time axis for the whole run, rounded up to a multiple of 120 ms. */
function useTimeAxisEnd(): number {
  const recording = useSession(({ opened }) => opened?.recording)
  const length = useSession(({ opened }) => opened?.length ?? 0)
  return useMemo(
    () =>
      120 *
      Math.ceil(
        Math.max(1, ...(recording?.frame(length).operations ?? []).map((item) => getTiersLatency(item) ?? 0)) / 120,
      ),
    [recording, length],
  )
}

function Stage({ scenario, config, frame }: OpenTiersRun) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const chosen = useView((view) => view.selected)
  const { zoom, left, width, height } = availableSpaceOf(
    size ?? { width: 900, height: 500 },
    useView((view) => view.presenting),
  )
  const layers = useLayerVisibility(TIERS_VIEW_LAYERS)
  const model = useMemo(() => buildTiersViewModel(frame, config), [frame, config])
  const layout = useMemo(() => layOutTiers(config, width, height), [config, width, height])
  const messages = useMemo(
    () => layOutTiersMessages(model, layout, ({ x, y }) => ({ x: left + x * zoom, y: TOP + y * zoom }), zoom),
    [model, layout, left, zoom],
  )
  const slot = useLoadTestSlot()
  const loadTests = JSON.stringify(loadTestsForScenario(scenario, frame))
  useEffect(() => {
    startLoadTests(slot, JSON.parse(loadTests))
    return () => stopLoadTests(slot)
  }, [loadTests, slot])
  useEffect(() => () => stopLoadTests('published'), [])
  const span_ms = useTimeAxisEnd()
  const xOf = (ms: number) => layout.x.waits + Math.min(1, ms / span_ms) * (width - BAR_LABEL_WIDTH - layout.x.waits)
  return (
    <StageFigure
      box={box}
      size={size}
      label={`The first and second tier of a cloud service, with ${frame.addresses.length} nodes`}
      ids={frame.addresses}
      selected={useSelectedNode()}
      menuOf={(name) => tiersNodeActions(name, frame)}
      staticLayer={
        <g className={styles.figure} transform={`translate(${left} ${TOP}) scale(${zoom})`} data-key-object>
          <TiersHeadings plan={layout} shards={config.shards} />
          {!layout.isTiny && <ShardCaches picture={model} plan={layout} />}
          <TiersNodes picture={model} plan={layout} chosen={chosen} />
          <ReplyTimeBars picture={model} plan={layout} xOf={xOf} />
          <LoadTestDistribution picture={model} plan={layout} xOf={xOf} span_ms={span_ms} hasDots={layers.crowd} />
        </g>
      }
      messages={messages}
      zoom={zoom}
      tableView={layers.table && <TiersTables picture={model} />}
      layers={TIERS_VIEW_LAYERS}
      actions={<TiersActions config={config} />}
    />
  )
}
