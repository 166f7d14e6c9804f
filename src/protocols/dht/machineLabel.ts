/** Names machine 0 "A", machine 25 "Z" and machine 26 "AA". */
export function formatMachineLabel(machine: number): string {
  const rest = Math.floor(machine / 26)
  return (rest === 0 ? '' : formatMachineLabel(rest - 1)) + String.fromCharCode(65 + (machine % 26))
}
