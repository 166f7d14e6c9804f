// The code that the stage loads only for a run whose lookups use fingers.
export { AllFingersPanel } from './AllFingersPanel.tsx'
export { buildFingerScene } from './fingerScene.ts'
