import { create } from 'zustand'
import { type Camera, DEFAULT_CAMERA } from '../scene/graphics/camera.ts'
import type { Point } from '../scene/graphics/geometry.ts'

/** The factor by which one key press or button click zooms in. */
export const ZOOM_STEP_FACTOR = 2

/** The zoom and pan commands of the visible figure. */
export interface ZoomAndPanControls {
  /** Zooms around the center of the viewport. A factor below 1 zooms out. */
  zoomBy(factor: number): void
  /** Shows the whole figure. */
  resetZoom(): void
  /**
   * Pans so that `point` (in unzoomed coordinates) appears at the screen position `place`. Does nothing if the point is
   * already visible.
   */
  reveal(point: Point, place: Point): void
}

interface CameraStore {
  readonly camera: Camera
  /** The maximum zoom factor. 1 means that the visible figure cannot be zoomed. */
  readonly maxZoom: number
  readonly controls: ZoomAndPanControls | undefined
  /** Whether the camera keeps the node of the current event visible. */
  readonly following: boolean
  move: (camera: Camera) => void
  /** Registers the controls of the visible figure. Pass undefined if no zoomable figure is visible. */
  attach: (controls: ZoomAndPanControls | undefined, maxZoom: number) => void
  follow: (on: boolean) => void
}

/** The zoom and pan state of the visible figure. This state is not part of the run. */
export const useCamera = create<CameraStore>()((set) => ({
  camera: DEFAULT_CAMERA,
  maxZoom: 1,
  controls: undefined,
  following: false,
  move: (camera) => set({ camera }),
  attach: (controls, maxZoom) =>
    set(controls === undefined ? { controls, maxZoom: 1, camera: DEFAULT_CAMERA } : { controls, maxZoom }),
  follow: (following) => set({ following }),
}))
