import { create } from 'zustand'

/**
 * Whether an export is stepping through the run to capture images. Other parts of the app, such as the speaker view,
 * must ignore these step changes.
 */
export const useImageCaptureStatus = create<{ readonly isCapturing: boolean }>(() => ({ isCapturing: false }))
