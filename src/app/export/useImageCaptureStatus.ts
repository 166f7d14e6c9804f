import { create } from 'zustand'

/** Whether an export is stepping through the run to capture images. Other views must not follow these steps. */
export const useImageCaptureStatus = create<{ readonly isCapturing: boolean }>(() => ({ isCapturing: false }))
