/**
 * The FNV-1a hash of a string's UTF-16 code units, as a signed 32-bit integer. It must not change, because applications
 * can store the scan cursors that contain it.
 */
export function fnv1a(text: string): number {
  let hash = 0x81_1c_9d_c5 | 0;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01_00_01_93);
  return hash;
}
