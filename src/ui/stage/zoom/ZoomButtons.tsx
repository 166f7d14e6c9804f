import { LocateFixed, Maximize, Minus, Plus } from 'lucide-react'
import { useCamera, ZOOM_STEP_FACTOR } from '../../../store/cameraStore.ts'
import { IconButton } from '../../controls/IconButton.tsx'
import styles from './ZoomButtons.module.css'

/** The zoom controls of a figure. Renders nothing if the figure cannot be zoomed. */
export function ZoomButtons() {
  const { camera, maxZoom, controls, following, follow } = useCamera()
  if (controls === undefined) return null
  return (
    <div className={styles.buttons} role="group" aria-label="Zoom" data-zoom={camera.k} data-control>
      <div>
        <IconButton
          label="Zoom in"
          shortcut="+"
          disabled={camera.k >= maxZoom}
          onClick={() => controls.zoomBy(ZOOM_STEP_FACTOR)}
        >
          <Plus size={18} />
        </IconButton>
        <IconButton
          label="Zoom out"
          shortcut="−"
          disabled={camera.k <= 1}
          onClick={() => controls.zoomBy(1 / ZOOM_STEP_FACTOR)}
        >
          <Minus size={18} />
        </IconButton>
      </div>
      <div>
        <IconButton label="Reset zoom" shortcut="0" disabled={camera.k <= 1} onClick={() => controls.resetZoom()}>
          <Maximize size={17} />
        </IconButton>
        <IconButton
          label="Follow the active node"
          shortcut="V"
          aria-pressed={following}
          onClick={() => follow(!following)}
        >
          <LocateFixed size={18} />
        </IconButton>
      </div>
    </div>
  )
}
