apiVersion: core.openfeature.dev/v1beta1
kind: FeatureFlag
metadata:
  name: shop
spec:
  flagSpec:
    $evaluators:
      staff:
        ends_with: [{var: email}, "@example.com"]
    flags:
      new-search:
        state: ENABLED
        metadata: {description: Search by words.}
        variants: {"on": true, "off": false}
        defaultVariant: "off"
        targeting:
          if:
            - $ref: staff
            - "on"
            - fractional: [["on", 30], ["off", 70]]
      layout:
        state: ENABLED
        variants: {list: list, grid: grid}
        defaultVariant: list
        targeting:
          if: [{sem_ver: [{var: version}, ^, 2.1.0]}, grid]
