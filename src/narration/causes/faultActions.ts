/** The actions of a lesson that are tested as causes. Its requests and repairs are not. */
export const FAULT_ACTIONS: ReadonlySet<string> = new Set([
  'crash',
  'failPart',
  'failMaster',
  'partition',
  'drop',
  'delay',
  'duplicate',
  'wipe',
  'clockSkew',
  'refuse',
  'slow',
  'stall',
  'pause',
  'clear',
  'removeAgent',
])
