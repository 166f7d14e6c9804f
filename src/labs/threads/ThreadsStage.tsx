import { useMemo, useRef } from 'react'
import { useSession } from '../../store/session.ts'
import { useView } from '../../store/view.ts'
import { Button } from '../../ui/Button.tsx'
import { Figure } from '../../ui/Figure.tsx'
import { useFigureZoom } from '../../ui/figureZoom.ts'
import { LayerMenu } from '../../ui/LayerSwitches.tsx'
import { useLayers } from '../../ui/useLayers.ts'
import { useSelectedNode } from '../../ui/useSelectedNode.ts'
import { type Size, useSize } from '../../ui/useSize.ts'
import { capsulesOf } from './drawing/capsules.ts'
import { planOf } from './drawing/plan.ts'
import { Dinner } from './figure/Dinner.tsx'
import { Machine } from './figure/Machine.tsx'
import { LAYERS } from './layers.ts'
import { Orders } from './orders/Orders.tsx'
import type { Picture } from './picture.ts'
import { leaveToChance, letRun, threadMenu } from './scheduling.ts'
import styles from './ThreadsStage.module.css'
import { ThreadsTables } from './ThreadsTables.tsx'
import { usePicture } from './usePicture.ts'

/** The threads, beside all orders in which they could run. */
export function ThreadsStage() {
  const picture = usePicture()
  return picture && <Stage picture={picture} />
}

/** The figure's room before zoom, and that of the orders in pixels: a phone has them in a pane. */
function roomsOf({ width, height }: Size, pageZoom: number, presenting: boolean, hasOrders: boolean) {
  const zoom = Math.max(
    1,
    Math.min(
      presenting ? pageZoom : 1.25,
      height / (presenting ? 320 : 540),
      width / (presenting ? 400 : 1000),
    ),
  )
  const margin = width < 560 ? 8 : width < 860 ? 20 : 32
  const high = Math.max(160, height - (presenting ? 12 : width < 560 ? 58 : 76))
  const side = hasOrders && width / zoom >= 640 ? Math.min(presenting ? 375 * zoom : 350, width * 0.44) : 0
  return {
    zoom,
    room: {
      x: margin / zoom,
      y: 4,
      width: (width - side - (side > 0 ? 3 : 2) * margin) / zoom,
      height: high / zoom - 4,
    },
    orders: side > 0 && { right: margin, width: side, height: high },
  }
}

function Stage({ picture }: { picture: Picture }) {
  const { survey } = picture
  const presenting = useView((view) => view.presenting)
  const chosen = useView((view) => view.selected)
  // All orders would give the answer away.
  const isChallenge = useSession(({ opened }) => opened?.scenario.goal !== undefined)
  const selected = useSelectedNode()
  const box = useRef<HTMLDivElement>(null)
  const size = useSize(box)
  const pageZoom = useFigureZoom()
  const layers = useLayers(LAYERS)
  const drawn = useMemo(() => {
    if (size === undefined || layers.table) return undefined
    const rooms = roomsOf(size, pageZoom, presenting, layers.orders && !isChallenge)
    const plan = planOf(picture.survey, rooms.room)
    return { ...rooms, plan, messages: capsulesOf(picture, plan, rooms.zoom) }
  }, [picture, size, pageZoom, presenting, layers, isChallenge])
  const switches = LAYERS.filter(({ name }) => !isChallenge || name !== 'orders')
  const { ready, code } = survey
  return (
    <Figure
      box={box}
      size={size}
      label={`${code.program.title}, ${code.threads.length} threads`}
      ids={code.threads}
      selected={selected}
      menuTitle={(name) => `Thread ${name}`}
      menuOf={(name) => threadMenu(survey, name as string)}
      still={
        drawn && (
          <g transform={`scale(${drawn.zoom})`}>
            {drawn.plan.table ? (
              <Dinner picture={picture} table={drawn.plan.table} chosen={chosen} />
            ) : (
              <Machine picture={picture} plan={drawn.plan} room={drawn.room} chosen={chosen} />
            )}
          </g>
        )
      }
      messages={drawn?.messages ?? []}
      zoom={drawn?.zoom ?? 1}
      twin={layers.table && <ThreadsTables survey={survey} />}
      layers={switches}
      actionsStay
      actions={
        <div className={styles.bar} role="group" aria-label="Choose the next thread">
          <span>Run next:</span>
          {code.threads.map((name) => (
            // It keeps the focus when its thread comes to wait.
            <Button
              key={name}
              aria-label={`Run thread ${name}`}
              aria-disabled={!ready.includes(name)}
              onClick={() => ready.includes(name) && letRun(name)}
            >
              {name}
            </Button>
          ))}
          {!isChallenge && (
            <Button
              title="Let the scheduler pick threads at random from now on"
              disabled={ready.length === 0}
              onClick={leaveToChance}
            >
              Random
            </Button>
          )}
          <LayerMenu layers={switches} />
        </div>
      }
    >
      {drawn?.orders && (
        <div className={styles.orders} style={drawn.orders}>
          <Orders />
        </div>
      )}
    </Figure>
  )
}
