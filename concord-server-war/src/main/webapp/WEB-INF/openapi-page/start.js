// Without a validator, which would be a request to another host.
SwaggerUIBundle({ url: "../../openapi", dom_id: "#page", deepLinking: true, validatorUrl: null });
