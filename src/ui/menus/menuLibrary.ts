// The parts of Radix that the header needs. Import this module only through `useMenuLibrary`, which keeps it out of the
// first load.
export { DropdownMenu } from 'radix-ui'
export { Popup } from './Popup.tsx'
