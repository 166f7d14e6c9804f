import { useEffect, useMemo, useRef } from 'react'
import { getTiersLatency } from '../../protocols/tiers/result.ts'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { StageFigure } from '../../ui/Figure.tsx'
import { useLayerVisibility } from '../../ui/useLayers.ts'
import { useSelectedNode } from '../../ui/useSelectedNode.ts'
import { type ElementSize, useElementSize } from '../../ui/useSize.ts'
import { crowdsOf } from './crowd/asked.ts'
import { play, stop, useWhose } from './crowd/crowds.ts'
import { planOf } from './drawing/plan.ts'
import { capsuleMarks } from './drawing/traffic.ts'
import { Caches } from './figure/Caches.tsx'
import styles from './figure/figure.module.css'
import { Headings } from './figure/Headings.tsx'
import { Nodes } from './figure/Nodes.tsx'
import { Tail } from './figure/Tail.tsx'
import { Waits } from './figure/Waits.tsx'
import { LAYERS } from './layers.ts'
import { nodeActions } from './nodeActions.ts'
import { pictureOf } from './picture/picture.ts'
import { TiersActions } from './TiersActions.tsx'
import { TiersTables } from './TiersTables.tsx'
import { type Cloud, useCloud } from './useCloud.ts'

/** Draws the tiers with one request in progress, and the results of a load test with thousands of requests. */
export function TiersStage() {
  const cloud = useCloud()
  return cloud && <Stage {...cloud} />
}

/**
 * Returns the space that remains after the margins and the action bar, before zoom. At a zoom of 2.1, the smallest text
 * in presenter mode is 27 px.
 */
function roomOf({ width, height }: ElementSize, presenting: boolean): ElementSize & { zoom: number; left: number } {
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
const END = 32

/** Returns the end of the time axis for the whole run, rounded up to a multiple of 120 ms. */
function useSpan(): number {
  const recording = useSession(({ opened }) => opened?.recording)
  const length = useSession(({ opened }) => opened?.length ?? 0)
  return useMemo(
    () =>
      120 *
      Math.ceil(
        Math.max(1, ...(recording?.frame(length).operations ?? []).map((one) => getTiersLatency(one) ?? 0)) / 120,
      ),
    [recording, length],
  )
}

function Stage({ scenario, config, frame }: Cloud) {
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const chosen = useView((view) => view.selected)
  const { zoom, left, width, height } = roomOf(
    size ?? { width: 900, height: 500 },
    useView((view) => view.presenting),
  )
  const layers = useLayerVisibility(LAYERS)
  const picture = useMemo(() => pictureOf(frame, config), [frame, config])
  const plan = useMemo(() => planOf(config, width, height), [config, width, height])
  const messages = useMemo(
    () => capsuleMarks(picture, plan, ({ x, y }) => ({ x: left + x * zoom, y: TOP + y * zoom }), zoom),
    [picture, plan, left, zoom],
  )
  const whose = useWhose()
  const crowds = JSON.stringify(crowdsOf(scenario, frame))
  useEffect(() => {
    play(whose, JSON.parse(crowds))
    return () => stop(whose)
  }, [crowds, whose])
  useEffect(() => () => stop('published'), [])
  const span_ms = useSpan()
  const xOf = (ms: number) => plan.x.waits + Math.min(1, ms / span_ms) * (width - END - plan.x.waits)
  return (
    <StageFigure
      box={box}
      size={size}
      label={`The first and second tier of a cloud service, with ${frame.addresses.length} nodes`}
      ids={frame.addresses}
      selected={useSelectedNode()}
      menuOf={(name) => nodeActions(name, frame)}
      staticLayer={
        <g className={styles.figure} transform={`translate(${left} ${TOP}) scale(${zoom})`} data-key-object>
          <Headings plan={plan} shards={config.shards} />
          {!plan.isTiny && <Caches picture={picture} plan={plan} />}
          <Nodes picture={picture} plan={plan} chosen={chosen} />
          <Waits picture={picture} plan={plan} xOf={xOf} />
          <Tail picture={picture} plan={plan} xOf={xOf} span_ms={span_ms} hasDots={layers.crowd} />
        </g>
      }
      messages={messages}
      zoom={zoom}
      tableView={layers.table && <TiersTables picture={picture} />}
      layers={LAYERS}
      actions={<TiersActions config={config} />}
    />
  )
}
