import { LocateFixed, Maximize, Minus, Plus } from 'lucide-react'
import { useCamera, ZOOM_STEP_FACTOR } from '../../../store/cameraStore.ts'
import styles from './ZoomButtons.module.css'

/** The zoom controls of a figure. Renders nothing if the figure cannot be zoomed. */
export function ZoomButtons() {
  const { camera, maxZoom, controls, following, follow } = useCamera()
  if (controls === undefined) return null
  return (
    <div className={styles.buttons} role="group" aria-label="Zoom" data-zoom={camera.k} data-control>
      <div>
        <button
          type="button"
          aria-label="Zoom in"
          title="Zoom in (+)"
          disabled={camera.k >= maxZoom}
          onClick={() => controls.zoomBy(ZOOM_STEP_FACTOR)}
        >
          <Plus size={18} aria-hidden="true" />
        </button>
        <button
          type="button"
          aria-label="Zoom out"
          title="Zoom out (−)"
          disabled={camera.k <= 1}
          onClick={() => controls.zoomBy(1 / ZOOM_STEP_FACTOR)}
        >
          <Minus size={18} aria-hidden="true" />
        </button>
      </div>
      <div>
        <button
          type="button"
          aria-label="Reset zoom"
          title="Reset zoom (0)"
          disabled={camera.k <= 1}
          onClick={() => controls.resetZoom()}
        >
          <Maximize size={17} aria-hidden="true" />
        </button>
        <button
          type="button"
          aria-label="Follow the active node"
          title="Follow the active node (V)"
          aria-pressed={following}
          onClick={() => follow(!following)}
        >
          <LocateFixed size={18} aria-hidden="true" />
        </button>
      </div>
    </div>
  )
}
