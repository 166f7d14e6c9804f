import type { Camera } from './camera.ts'

/** Shows the whole figure, without zoom or pan. It has its own file so that the first load needs no geometry code. */
export const DEFAULT_CAMERA: Camera = { k: 1, x: 0, y: 0 }
